// Personas on three peer processes, with the fake Slack over HTTP and the real picture converter.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sodium.h>

#include <atomic>
#include <csignal>
#include <filesystem>
#include <sstream>

#include "node/os/clock.h"
#include "node/picture/convert.h"
#include "tests/cluster/persona/driver.h"

namespace tests {
namespace {

class PersonaPeers : public testing::Test {
 protected:
  explicit PersonaPeers(const char* log_level = "info")
      : cluster(start_with_oauth(*slack, {{"log", {{"level", log_level}}}})) {
    await_convergence(cluster);
  }

  // Waits for a log line that has both texts, and returns its peer.
  int peer_that_logged(const std::string& id, const std::string& text,
                       std::optional<int> except = {}) {
    std::optional<int> found;
    await(cluster, "a log line with " + id + " and " + text, [&] {
      for (const int peer : kThreePeers) {
        std::istringstream log(file_bytes(cluster[peer].file("output")));
        for (std::string line; peer != except && std::getline(log, line);) {
          if (line.contains(id) && line.contains(text)) found = peer;
        }
      }
      return found.has_value();
    });
    return *found;
  }

  std::string type(int peer, const std::string& line) {
    std::string body;
    slack->with(
        [&](auto& api) { body = api.client().command(node::read_clock().wall, ann, line); });
    return driver.deliver(peer, body).body;
  }

  // Opens the modal through one peer and submits it through another.
  void upload_pair(const std::string& file) {
    type(2, "/persona add");
    await(cluster, "the modal", [&] { return !slack->modal(ann).is_null(); });
    const auto send = [&](const std::string& body) { return driver.deliver(3, body); };
    slack->submit_modal(ann, {{"emoji", "pizza"}, {"name", "Lunch"}, {"upload", file}}, send)
        .value();
  }

  // Returns the uploaded pair once its picture is stored or refused.
  nlohmann::json uploaded_pair() {
    nlohmann::json pair;
    await(cluster, "the conversion", [&] {
      pair = driver.entry(1, ann)["pairs"][":pizza:"];
      return pair.is_object() && pair["picture_state"] != "fetching";
    });
    return pair;
  }

  const std::string ann = "UANN";
  std::atomic<bool> photos_hang = true;
  std::atomic<bool> photo_sent = false;
  std::unique_ptr<node::cli::DemoSlack> slack = node::cli::DemoSlack::open().value();
  LocalCluster cluster;
  PersonaDriver driver{cluster, *slack};
};

TEST_F(PersonaPeers, AnotherPeerSetsThePhotoWhenTheOwnerIsKilledAfterTheName) {
  driver.add_user(ann);
  driver.onboard(1, ann);
  EXPECT_EQ(driver.entry(1, ann)["state"], "pending");
  driver.connect(2, ann);
  driver.await_idle(3, ann);
  await_convergence(cluster);

  slack->filter_requests([this](const node::HttpRequest& request) {
    if (request.target != "/api/users.setPhoto") return true;
    photo_sent = true;
    return !photos_hang;
  });
  const std::string id = driver.set_status(3, ann, PersonaDriver::kAway);
  ASSERT_EQ(id.size(), 36u);
  await(cluster, "users.setPhoto", [&] { return photo_sent.load(); });
  driver.await_profile(ann, PersonaDriver::away_name(ann), driver.own_photo);
  EXPECT_EQ(peer_that_logged(id, "user_change"), 3);
  const int owner = peer_that_logged(id, "users.profile.set");
  slack->with([&](auto&) {  // Slack serves no request between these two steps.
    cluster[owner].signal(SIGKILL);
    photos_hang = false;
  });
  cluster[owner].kill();

  driver.await_away(ann);
  const int successor = peer_that_logged(id, "users.setPhoto", owner);
  driver.set_status(successor, ann, "");
  driver.await_own(ann);

  // The old owner still has the unfinished request in its store.
  driver.await_idle(successor, ann);
  cluster[owner].start().value();
  await_convergence(cluster);
  driver.await_idle(owner, ann);
  driver.await_own(ann);
  EXPECT_EQ(driver.calls("users.setPhoto"), 2u);
}

TEST_F(PersonaPeers, APictureUploadedInTheModalIsConvertedAndApplied) {
  driver.own_photo.clear();
  driver.enroll(1, ann);
  await_convergence(cluster);
  const std::string wide = node::encode_jpeg(node::solid_image(2'400, 1'600, {10, 180, 90}));
  const std::string square = node::convert_picture(wide).value().bytes;
  ASSERT_TRUE(square != wide);
  upload_pair(wide);
  ASSERT_EQ(uploaded_pair()["picture_error"], "");
  EXPECT_THAT(type(1, "/persona list"), testing::HasSubstr("Lunch"));

  driver.set_status(1, ann, ":pizza:");
  driver.await_profile(ann, "Lunch", square);
  driver.set_status(2, ann, "");
  driver.await_own(ann);
}

TEST_F(PersonaPeers, ABrokenUploadGetsAReasonAndTheNameStillApplies) {
  driver.enroll(1, ann);
  await_convergence(cluster);
  const std::string truncated = driver.away_photo.substr(0, 100);
  upload_pair(truncated);
  EXPECT_EQ(uploaded_pair()["picture_error"], node::convert_picture(truncated).error().message);
  driver.set_status(1, ann, ":pizza:");
  driver.await_profile(ann, "Lunch", driver.own_photo);
}

// Returns the binary values of an export, decoded.
std::string binary_values_in(const std::string& text) {
  const std::string key = "\"base64\":\"";
  std::string values;
  std::vector<unsigned char> bytes(text.size());
  for (std::size_t at = text.find(key); at != text.npos; at = text.find(key, at)) {
    at += key.size();
    std::size_t size = 0;
    EXPECT_EQ(sodium_base642bin(bytes.data(), bytes.size(), &text[at], text.find('"', at) - at,
                                nullptr, &size, nullptr, sodium_base64_VARIANT_ORIGINAL),
              0);
    values.append(bytes.data(), bytes.data() + size);
  }
  EXPECT_FALSE(values.empty());
  return values;
}

struct VerbosePersonaPeers : PersonaPeers {
  VerbosePersonaPeers() : PersonaPeers("debug") {}

  // Stops the peer and returns its log, exports, backup and store files, by name.
  std::map<std::string, std::string> everything_written_by(int peer) {
    const std::string dir = cluster[peer].folder();
    std::map<std::string, std::string> all;
    for (const char* route : {"/status", "/metrics", "/personas", "/personas/export?team=T1"}) {
      const node::HttpAnswer answer = cluster[peer].admin().call("GET", route).value();
      EXPECT_EQ(answer.status, 200) << route;
      all[route] = answer.body;
    }
    for (const char* command : {"export", "backup"}) {
      const std::string file = std::filesystem::path(dir) / command;
      checked_output({muster_binary(), command, "--config", cluster[peer].config(), "--to", file});
      all[command] = file_bytes(file);
    }
    all["export"] += binary_values_in(all["export"]);
    EXPECT_TRUE(cluster[peer].stop());
    all["log"] = file_bytes(dir + "/output");
    for (const auto& file : std::filesystem::recursive_directory_iterator(dir + "/store")) {
      if (file.is_regular_file()) all["store"] += file_bytes(file.path());
    }
    return all;
  }
};

TEST_F(VerbosePersonaPeers, NoSecretReachesLogsExportsBackupsOrTheStore) {
  std::vector<std::string> secrets;
  slack->with([](auto& api) { api.setup().token_lifetime = std::chrono::hours(12); });
  driver.install(1);
  driver.enroll(2, ann);
  await_convergence(cluster);
  driver.set_status(3, ann, PersonaDriver::kAway);
  driver.await_away(ann);
  await_convergence(cluster);
  slack->with([&](auto& api) { secrets = api.oauth().issued(); });
  ASSERT_GE(secrets.size(), 5u);  // The configured token, and two access and two refresh tokens.
  secrets.insert(secrets.end(), {node::cli::kDemoClientSecret, "callback?code="});

  for (const int peer : kThreePeers) {
    const auto written = everything_written_by(peer);
    // Shows that the search would find a value stored in clear.
    for (const char* name : {"export", "backup", "store"}) {
      EXPECT_NE(written.at(name).find(PersonaDriver::away_name(ann)), std::string::npos) << name;
    }
    EXPECT_THAT(written.at("log"), testing::HasSubstr("debug"));
    for (const auto& [name, bytes] : written) {
      for (const std::string& secret : secrets) {
        EXPECT_EQ(bytes.find(secret), std::string::npos) << secret << " in " << name;
        EXPECT_EQ(bytes.find(crdt::to_hex(secret)), std::string::npos) << secret << " in " << name;
      }
    }
  }
}

}  // namespace
}  // namespace tests
