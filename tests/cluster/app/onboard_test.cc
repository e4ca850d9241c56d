// `muster onboard` and `muster personas` against a real peer that has no connection to Slack.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "node/cli/app/persona_client.h"
#include "node/demo/harness/loopback_port.h"
#include "node/os/text_file.h"
#include "node/picture/encode.h"
#include "tests/cluster/cluster.h"
#include "tests/support/loopback_server.h"
#include "tests/support/places.h"

namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

class OnboardCommand : public testing::Test {
 protected:
  void SetUp() override { start_new_peer("first"); }

  void start_new_peer(const std::string& name) {
    cluster.emplace(tests::create_cluster({.folder = scratch.path() / name, .peers = 1}));
    config = (*cluster)[1].config();
    const std::string secret = scratch.path() / name / "client-secret";
    node::write_new_file(secret, "secret").value();
    json settings;
    settings["slack"] = {{"client_id", "1.2"},
                         {"client_secret_file", secret},
                         {"public_url", "https://muster.localhost"},
                         {"workspaces", json::array({"*"})}};
    settings["personas"]["allow_private_addresses"] = true;
    enable_oauth(*cluster, settings).value();
    (*cluster)[1].start().value();
  }

  // Conversion leaves it unchanged.
  static std::string square(std::uint8_t red) {
    return node::encode_png(node::solid_image(512, 512, {red, 0, 0}));
  }

  void put(const std::string& name, const std::string& bytes) const {
    fs::create_directories((input / name).parent_path());
    std::ofstream(input / name, std::ios::binary) << bytes;
  }

  std::string muster(std::vector<std::string> words, int code = 0) const {
    words.insert(words.end(), {"--team", "T1", "--config", config});
    return tests::run_muster(words, code);
  }

  // Skips the progress lines of a slow run.
  json result(std::vector<std::string> words, int code = 0) const {
    words.emplace_back("--json");
    const std::string output = muster(words, code);
    return json::parse(output.substr(output.find('{')));
  }

  json exported() const { return result({"personas", "export"})["users"]; }
  std::string state_hash() const { return (*cluster)[1].status().value().state_hash; }

  // Six pairs with three distinct pictures.
  void put_sample() const {
    put("U1/0b9f6c1e-52a4-4c57-9d3b-7f0e8a1c2d45.png", square(1));
    put("U1/phone.JPG", node::encode_jpeg(node::solid_image(800, 600, {0, 9, 0})));
    put("U2/copy.png", square(1));
    put("shared/on call.png", square(2));
    put("users.json", R"({"lastUpdatedAt": "1", "users": {
        "U1": {"🌴": {"name": "Ann, away", "picture": "0b9f6c1e-52a4-4c57-9d3b-7f0e8a1c2d45"},
               "thumbsup": {"picture": "phone.JPG"}, "default": {"name": "Ann"}},
        "U2": {"x": {"picture": "s3://bucket/prefix/U2/copy.png"},
               "a": {"picture": "shared/on call.png"}, "b": {"picture": "shared\\on call.png"}},
        "U3": {}}})");
  }

  // One pair per name, whose picture is /<name> on `server`.
  void put_urls(const tests::LoopbackServer& server, const std::vector<std::string>& names) const {
    const std::string base = "http://" + node::cli::loopback_address(server.port()) + "/";
    json users;
    for (const std::string& name : names) users["U1"][name]["picture"] = base + name;
    put("users.json", users.dump());
  }

  static json many_users(int count) {
    json users;
    for (int i = 0; i < count; ++i) {
      users[std::string("U").append(std::to_string(i))][":x:"]["name"] = std::to_string(i);
    }
    return users;
  }

  tests::TemporaryFolder scratch;
  fs::path input = scratch.path() / "input";
  fs::path output = scratch.path() / "output";
  std::optional<tests::LocalCluster> cluster;
  std::string config;
};

TEST_F(OnboardCommand, UploadsEachPictureOnceAndASecondRunChangesNothing) {
  put_sample();
  EXPECT_THAT(muster({"onboard", input}),
              AllOf(HasSubstr("Changed 6 pairs and uploaded 3 pictures"),
                    HasSubstr("pending consent: U1 U2 U3"),
                    HasSubstr("https://muster.localhost/slack/install?for=persona")));
  json users = exported();
  EXPECT_EQ(users["U1"][":palm_tree:"]["name"], "Ann, away");
  EXPECT_EQ(users["U1"][":palm_tree:"]["picture"], node::cli::stored_picture_name(square(1)));
  EXPECT_EQ(users["U2"][":x:"]["picture"], node::cli::stored_picture_name(square(1)));
  EXPECT_EQ(users["U2"][":b:"]["picture"], node::cli::stored_picture_name(square(2)));

  const std::string before = state_hash();
  EXPECT_THAT(muster({"onboard", input / "users.json"}), HasSubstr("0 pairs and uploaded 0"));
  EXPECT_EQ(state_hash(), before);

  put("U1/phone.JPG", square(3));
  EXPECT_THAT(muster({"onboard", input}), HasSubstr("Changed 1 pair and uploaded 1 picture"));
}

TEST_F(OnboardCommand, TwoUsersCanSwapPicturesWithoutAnUpload) {
  put("users.json", R"({"U1": {"x": {"picture": "a"}}, "U2": {"x": {"picture": "a"}}})");
  put("U1/a.png", square(1));
  put("U2/a.png", square(2));
  muster({"onboard", input});
  const json before = exported();
  put("U1/a.png", square(2));
  put("U2/a.png", square(1));
  EXPECT_THAT(muster({"onboard", input}), HasSubstr("Changed 2 pairs and uploaded 0"));
  EXPECT_EQ(exported(), (json{{"U1", before["U2"]}, {"U2", before["U1"]}}));
}

TEST_F(OnboardCommand, ADryRunChangesNothingAndNeedsNoPeer) {
  put_sample();
  const std::string before = state_hash();
  EXPECT_THAT(muster({"onboard", input, "--dry-run"}), HasSubstr("change 6 pairs and upload 3"));
  EXPECT_EQ(state_hash(), before);
  (*cluster)[1].kill();
  EXPECT_THAT(tests::run_muster({"onboard", input, "--dry-run"}),
              HasSubstr("3 users, 6 pairs and 3 local pictures"));
  EXPECT_THAT(muster({"onboard", input, "--dry-run"}, 1),
              AllOf(HasSubstr("The files are valid"), HasSubstr("cannot be reached")));
}

TEST_F(OnboardCommand, ReportsEveryBadPictureBeforeChangingAnything) {
  put_sample();
  fs::remove(input / "U1/phone.JPG");
  put("U2/copy.png", square(1).substr(0, 100));
  fs::resize_file(input / "shared/on call.png", 20'000'001);
  EXPECT_THAT(muster({"onboard", input}, 2),
              AllOf(HasSubstr("user U1, emoji :+1:: no file \"phone.JPG\""),
                    HasSubstr("user U2, emoji :x:"), HasSubstr("larger than 20 MB")));
  EXPECT_EQ(exported(), json::object());
}

TEST_F(OnboardCommand, ARefusalOfTheLastBatchChangesNothing) {
  json users = many_users(250);
  put("a.png", square(1));
  users["U0"][":x:"]["picture"] = "a.png";
  users["W9"][":x:"]["picture"] = node::cli::stored_picture_name("never uploaded");
  put("users.json", users.dump());
  EXPECT_THAT(muster({"onboard", input}, 2), HasSubstr("W9"));
  EXPECT_EQ(exported(), json::object());
}

TEST_F(OnboardCommand, ReadsStandardInputAndTheTeamInTheFile) {
  const std::string text = R"({"team": "T2", "users": {"U1": {"x": {"name": "Ann"}}}})";
  put("users.json", text);
  EXPECT_THAT(muster({"onboard", input}, 2), HasSubstr("is for T2, but --team is T1"));
  tests::Process piped({tests::muster_binary(), "onboard", "-", "--config", config});
  piped.type(text);
  piped.end_input();
  EXPECT_EQ(piped.finish(), 0);
  EXPECT_THAT(piped.output(), HasSubstr("Changed 1 pair and uploaded 0 pictures in T2"));
}

TEST_F(OnboardCommand, HandlesManyBatchesAndPages) {
  const json users = many_users(1'200);
  put("users.json", users.dump());
  EXPECT_EQ(result({"onboard", input})["pending"].size(), users.size());
  EXPECT_EQ(result({"personas", "list"})["users"].size(), users.size());
  muster({"personas", "export", "--to", output});
  json file = json::parse(std::ifstream(output));
  EXPECT_EQ(file.size(), 2U);
  EXPECT_GT(std::stoll(file["lastUpdatedAt"].get<std::string>()), 0);
  EXPECT_EQ(file["users"], users);
}

TEST_F(OnboardCommand, WaitsForUrlsAndReportsThoseThatFail) {
  std::atomic<int> downloads = 0;
  const tests::LoopbackServer server([&](int socket, int) {
    const bool found = tests::read_until(socket, "\r\n\r\n").starts_with("GET /good");
    downloads += found;
    tests::write_all(
        socket, found ? "HTTP/1.0 200 OK\r\n\r\n" + square(1) : "HTTP/1.0 404 Not Found\r\n\r\n");
  });
  put_urls(server, {"good", "gone"});
  json failures = result({"onboard", input}, 1)["failures"];
  ASSERT_EQ(failures.size(), 1U);
  EXPECT_EQ(failures[0]["user"], "U1");
  EXPECT_EQ(failures[0]["emoji"], ":gone:");
  EXPECT_THAT(failures[0].value("reason", ""), HasSubstr("404"));
  EXPECT_THAT(muster({"personas", "list"}), AllOf(HasSubstr("failed: "), HasSubstr("stored")));
  EXPECT_THAT(muster({"onboard", input}, 1), HasSubstr("user U1, emoji :gone:"));
  EXPECT_EQ(downloads, 1);

  muster({"personas", "remove", "U1", "gone"});
  EXPECT_EQ(result({"personas", "export", "--folder", output})["pictures"], 1);
  EXPECT_EQ(result({"onboard", output})["changed"], 0);
}

TEST_F(OnboardCommand, WaitingIsOptionalAndBounded) {
  const tests::LoopbackServer silent(
      [](int socket, int) { static_cast<void>(tests::read_until(socket, "never sent")); });
  put_urls(silent, {"slow"});
  EXPECT_EQ(result({"onboard", input, "--no-wait"})["fetching"], 1);
  EXPECT_THAT(muster({"onboard", input, "--timeout", "1s"}, 1),
              HasSubstr("user U1, emoji :slow:: not fetched in time"));
}

TEST_F(OnboardCommand, AnExportedFolderReadsBackUnchangedInAnyCluster) {
  put_sample();
  muster({"onboard", input});
  const json users = exported();
  EXPECT_EQ(result({"personas", "export", "--folder", output})["pictures"], 4);
  EXPECT_THAT(muster({"personas", "export", "--folder", output}, 2), HasSubstr("not an empty"));
  EXPECT_EQ(result({"onboard", output})["changed"], 0);
  start_new_peer("second");
  EXPECT_EQ(result({"onboard", output})["uploaded"], 3);
  EXPECT_EQ(exported(), users);
}

TEST_F(OnboardCommand, RootCanUseFoldersThatThePeersAccountCannot) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can drop privileges";
  put_sample();
  fs::permissions(input, fs::perms::owner_all);
  fs::permissions(scratch.path(), fs::perms(0755));
  ASSERT_EQ(tests::Process({"/bin/chown", "-R", "4321:4321", scratch.path() / "first"}).finish(),
            0);
  EXPECT_EQ(result({"onboard", input})["uploaded"], 3);
  EXPECT_EQ(result({"personas", "export", "--folder", input / "export"})["pictures"], 4);
}

TEST_F(OnboardCommand, RemovesAPairOrAUser) {
  put_sample();
  muster({"onboard", input});
  muster({"personas", "remove", "u1", "👍"});
  EXPECT_THAT(muster({"personas", "list", "--user", "U1"}),
              AllOf(testing::ContainsRegex("U1 +pending .*:palm_tree: +Ann, away +stored"),
                    Not(HasSubstr(":+1:")), Not(HasSubstr("U2"))));
  muster({"personas", "remove", "U2"});
  EXPECT_FALSE(exported().contains("U2"));
  muster({"personas", "remove", "U9"}, 1);
}

}  // namespace
