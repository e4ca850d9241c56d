#include "node/picture/service.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <fstream>
#include <map>

#include "node/picture/convert.h"
#include "node/picture/encode.h"
#include "node/picture/route.h"
#include "tests/node/net/tls_server.h"
#include "tests/node/picture/samples.h"
#include "tests/support/case_count.h"
#include "tests/support/loopback_server.h"
#include "tests/support/places.h"
#include "tests/support/process.h"
#include "tests/support/seed.h"

namespace {

using node::PictureService;
using testing::HasSubstr;
using tests::LoopbackServer;

class PictureServiceTest : public testing::Test {
 protected:
  using Origin = slack::PictureOrigin;

  static constexpr std::array kHeifSamples{"tiles-rotated.heic", "tiles-rotated.avif", "alpha.heic",
                                           "hlg.heic", "10-bit-mirrored.avif"};

  PictureServiceTest() {
    std::ofstream(folder.path() / "ca.pem") << tls.certificate();
    options.ca_file = folder.path() / "ca.pem";
    options.worker_program = tests::muster_binary();
    options.slack = {.url = url(site, "/api/"), .token = "xoxb-configured"};
    options.allow_private_addresses = true;
  }

  static std::string url(const LoopbackServer& server, const std::string& path) {
    return "http://127.0.0.1:" + std::to_string(server.port()) + path;
  }

  // Serves a picture at /picture, at /anonymous without a token, and at /TOKEN with that token.
  std::string respond(const std::string& request) const {
    const std::string path = request.substr(5, request.find(" HTTP/") - 5);
    const auto reply = [](const std::string& status, const std::string& body = "") {
      return "HTTP/1.1 " + status + "\r\nConnection: close\r\n\r\n" + body;
    };
    const auto has = [&](const std::string& text) { return request.contains(text); };
    if (path.starts_with("to?")) return reply("302 Found\r\nLocation: " + path.substr(3), "moved");
    if (path == "loop") return reply("307 Again\r\nLocation: /loop");
    if (path == "busy") return reply("503 Busy");
    if (path == "declared") return reply("200 OK\r\nContent-Length: 20000001");
    if (path == "long") return reply("200 OK", png).append(slack::kPictureInputBytesMax, ' ');
    const bool allowed =
        path == "picture" || has("Bearer " + path) || (path == "anonymous" && !has("Bearer"));
    return allowed ? reply("200 OK", png) : reply("403 Forbidden");
  }

  LoopbackServer serve() {
    return LoopbackServer([this](int socket, int) {
      ++connections;
      const std::string request = tests::read_until(socket, "\r\n\r\n");
      if (!request.empty()) tests::write_all(socket, respond(request));
    });
  }

  std::uint64_t submit(Origin origin, const std::string& source, const std::string& token = "") {
    const auto record = [this](node::PictureAnswer answer) {
      EXPECT_TRUE(answers.emplace(answer.call.value, answer.outcome).second) << "answered twice";
    };
    if (service == nullptr) service = PictureService::open(io, options, record).value();
    service->call({{++last_call}, {origin, source}, token});
    EXPECT_FALSE(answers.contains(last_call)) << "answered within call()";
    return last_call;
  }

  const slack::PictureOutcome& wait_for(std::uint64_t call) {
    io.restart();
    while (!answers.contains(call) && io.run_one() > 0) continue;
    return answers.at(call);
  }

  // The quadrant colors of the picture, or the error.
  std::string fetch(Origin origin, const std::string& source, const std::string& token = "") {
    const slack::PictureOutcome& outcome = wait_for(submit(origin, source, token));
    if (outcome.error.empty()) return tests::quadrant_colors(outcome.picture.fingerprint);
    return (outcome.temporary ? "temporary: " : "") + outcome.error;
  }

  // Converts with a shell script in place of the worker.
  std::string run_script(const std::string& script) {
    options.worker_program = folder.path() / "worker";
    std::ofstream(options.worker_program) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(options.worker_program, std::filesystem::perms::owner_all);
    return fetch(Origin::kUpload, png);
  }

  const std::string png = node::encode_png(tests::quadrants(40, 30));
  tests::TemporaryFolder folder;
  tests::TlsServer tls;
  std::atomic<int> connections = 0;
  LoopbackServer site = serve();
  LoopbackServer other_site = serve();
  LoopbackServer silent{
      [](int socket, int) { static_cast<void>(tests::read_some(socket, 9'999)); }};
  boost::asio::io_context io{1};
  node::PictureOptions options;
  std::map<std::uint64_t, slack::PictureOutcome> answers;
  std::uint64_t last_call = 0;
  std::unique_ptr<PictureService> service;
};

TEST_F(PictureServiceTest, TheWorkerAgreesWithDirectConversion) {
  std::vector<std::string> files = tests::sample_pictures();
  files.push_back(tests::with_jpeg_segment(
      node::encode_jpeg(tests::quadrants(32, 32)), '\xe2',
      std::string("ICC_PROFILE\0\1\1", 14) + tests::profile_swapping_red_and_blue()));
  for (const char* name : kHeifSamples) files.push_back(tests::heif_sample(name));
  for (const std::string& file : files) submit(Origin::kUpload, file);
  for (std::size_t i = 0; i < files.size(); ++i) {
    EXPECT_EQ(wait_for(i + 1).error, "");
    EXPECT_TRUE(wait_for(i + 1).picture == node::convert_picture(files[i]).value()) << i;
  }
  EXPECT_EQ(fetch(Origin::kUpload, ""), "the file is empty");
  EXPECT_EQ(fetch(Origin::kUpload, png.substr(0, 50)), "the PNG file is truncated");
  EXPECT_EQ(service->under_way(), 0U);
}

// This uses the worker, because a fault of libheif may end only that process.
TEST_F(PictureServiceTest, AMutatedHeifFileBecomesAPhotoOrAPermanentError) {
  int accepted = 0;
  for (int seed = 0; seed < tests::case_count(40, 2'000); ++seed) {
    crdt::Rng rng(tests::seed_of(seed));
    std::string file = tests::heif_sample(kHeifSamples[seed % kHeifSamples.size()]);
    file[rng.below(file.size())] = static_cast<char>(rng.next());
    const std::string result = fetch(Origin::kUpload, file);
    EXPECT_THAT(result, testing::MatchesRegex("[RGBKW?]{4}|the [ -~]+")) << seed;
    if (result.size() == 4) ++accepted;
  }
  EXPECT_GT(accepted, 5);
}

TEST_F(PictureServiceTest, FollowsRedirectsOverHttps) {
  int downloads = 0;
  options.on_download = [&](double) { ++downloads; };
  const LoopbackServer secure([&](int socket, int) {
    if (const auto peer = tls.accept(socket)) {
      peer->write(respond(peer->read_until("\r\n\r\n")));
      peer->send_close_notify();
    }
  });
  EXPECT_EQ(fetch(Origin::kUser, url(secure, "/to?/to?/anonymous").insert(4, "s")), "RGBK");
  EXPECT_EQ(fetch(Origin::kUser, url(site, "/loop")), "the URL has too many redirects");
  EXPECT_EQ(downloads, 1);
}

TEST_F(PictureServiceTest, TellsTemporaryFailuresFromPermanentOnes) {
  EXPECT_EQ(fetch(Origin::kUser, url(site, "/busy")), "temporary: the download failed (HTTP 503)");
  EXPECT_EQ(fetch(Origin::kUser, url(site, "/a")), "access to the picture was denied (HTTP 403)");
  for (const char* path : {"/declared", "/long"}) {
    EXPECT_EQ(fetch(Origin::kUser, url(site, path)), "the file is too large; the limit is 20 MB");
  }
}

TEST_F(PictureServiceTest, DoesNotConnectToAPrivateAddress) {
  options.allow_private_addresses = false;
  // libcurl resolves this name to loopback itself, so only the check at connection time applies.
  const std::string named = "https://pictures.localhost:" + std::to_string(other_site.port());
  EXPECT_EQ(fetch(Origin::kUser, named), node::kPrivateAddressRefused);
  EXPECT_EQ(fetch(Origin::kUser, url(site, "/picture")), node::kPrivateAddressRefused);
  EXPECT_EQ(fetch(Origin::kAvatar, url(other_site, "/picture")), node::kPrivateAddressRefused);
  EXPECT_EQ(connections, 0);
  EXPECT_EQ(fetch(Origin::kAvatar, url(site, "/to?" + named)), node::kPrivateAddressRefused);
  EXPECT_EQ(connections, 1);
  EXPECT_EQ(fetch(Origin::kAvatar, url(site, "/anonymous")), "RGBK");
}

TEST_F(PictureServiceTest, TheTokenDoesNotFollowARedirectToAnotherServer) {
  EXPECT_EQ(fetch(Origin::kSlackFile, url(site, "/xoxb-configured")), "RGBK");
  EXPECT_EQ(fetch(Origin::kSlackFile, url(site, "/to?/xoxb-team"), "xoxb-team"), "RGBK");
  EXPECT_EQ(fetch(Origin::kSlackFile, url(site, "/to?" + url(other_site, "/anonymous"))), "RGBK");
}

TEST_F(PictureServiceTest, OnlyOperatorsReadFromS3) {
  std::vector<std::string> requested;
  options.s3_download = [&](const std::string& object, std::size_t, const auto& done) {
    requested.push_back(object);
    done(node::HttpAnswer{200, {}, png});
  };
  EXPECT_EQ(fetch(Origin::kOperator, "s3://bucket/a"), "RGBK");
  EXPECT_THAT(fetch(Origin::kUser, "s3://bucket/b"), HasSubstr("only operators"));
  EXPECT_THAT(requested, testing::ElementsAre("s3://bucket/a"));
}

TEST_F(PictureServiceTest, AFullQueueOfSlowUrlsDoesNotDelayAnAvatar) {
  options.download_timeout = std::chrono::hours(1);
  constexpr std::size_t kCapacity = PictureService::kActiveMax + PictureService::kWaitingMax;
  for (std::size_t i = 0; i < kCapacity; ++i) submit(Origin::kUser, url(silent, "/"));
  EXPECT_EQ(fetch(Origin::kUser, url(silent, "/")), "temporary: too many pictures are waiting");
  EXPECT_EQ(fetch(Origin::kAvatar, url(site, "/picture")), "RGBK");
  EXPECT_EQ(service->under_way(), kCapacity);
}

TEST_F(PictureServiceTest, BoundsTheBytesOfWaitingUploads) {
  for (std::size_t i = 0; i < PictureService::kActiveMax; ++i) submit(Origin::kUpload, png);
  submit(Origin::kUpload, std::string().append(PictureService::kWaitingBytesMax, ' '));
  EXPECT_EQ(fetch(Origin::kUpload, png), "temporary: too many pictures are waiting");
}

TEST_F(PictureServiceTest, StopsAStuckWorkerAndAStuckDownload) {
  options.download_timeout = options.convert_timeout = std::chrono::milliseconds(50);
  EXPECT_EQ(run_script("exec sleep 3600"), "temporary: the picture takes too long to convert");
  EXPECT_EQ(fetch(Origin::kUser, url(silent, "/")),
            "temporary: the download failed: no answer in time");
}

TEST_F(PictureServiceTest, SurvivesAFailingWorker) {
  EXPECT_THAT(run_script("ulimit -c 0; kill -SEGV $$"), HasSubstr("crashed"));
  EXPECT_EQ(run_script("kill -KILL $$"), "temporary: the picture converter stopped with signal 9");
  EXPECT_THAT(run_script("printf P"), HasSubstr("invalid result"));
  EXPECT_THAT(run_script("exec yes P"), HasSubstr("invalid result"));
  std::filesystem::remove(options.worker_program);
  EXPECT_THAT(fetch(Origin::kUpload, png), HasSubstr("temporary: cannot start"));
  EXPECT_EQ(run_script("exec '" + tests::muster_binary() + "' \"$1\""), "RGBK");
}

TEST_F(PictureServiceTest, TheWorkerInheritsNoVariablesOrDescriptors) {
  ::setenv("PICTURE_TEST_VARIABLE", "set", 1);
  ASSERT_EQ(::dup2(STDERR_FILENO, 200), 200);
  EXPECT_EQ(run_script("printf E${PICTURE_TEST_VARIABLE:-unset}"), "unset");
  EXPECT_EQ(run_script("test -e /proc/$$/fd/200 || printf Eclosed"), "closed");
  ::close(200);
  ::unsetenv("PICTURE_TEST_VARIABLE");
}

}  // namespace
