// Three replicas with OAuth settings and the fake Slack, in virtual time.
#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "slack/fake/bucket.h"
#include "slack/fake/picture.h"
#include "tests/support/admin_tokens.h"
#include "tests/support/replica_cluster.h"

namespace tests::app {

using Profile = std::pair<std::string, std::string>;  // A display name and a photo.

inline const std::string kOwnPhoto = slack::fake::sample_picture("own");
inline const std::string kBeachPhoto = slack::fake::sample_picture(std::string(40'000, 'b'));
inline const Profile kOwnProfile{"Ann", kOwnPhoto};
inline const Profile kAwayProfile{"Ann (away)", kBeachPhoto};

// While one exists, a new World has a single peer, except in a full run. It is for slow tests of
// volume or of long waits. A test that shows that only one peer acts needs all three.
struct OnePeer {
  OnePeer();
  OnePeer(const OnePeer&) = delete;
  OnePeer& operator=(const OnePeer&) = delete;
  ~OnePeer();
};

struct World {
  explicit World(const std::function<void(slack::AppSettings&)>& configure = {},
                 slack::fake::SlackSetup setup = {});

  [[nodiscard]] crdt::WallTime now() const { return cluster.now().wall; }
  // Lets time pass, and delivers Slack's events to the running peers in turn.
  void run(std::chrono::seconds time = std::chrono::seconds(5));

  node::HttpReply send(const std::string& body, std::size_t peer = 0, bool retry = false);
  node::HttpReply browse(const std::string& target, const std::string& cookie = "",
                         std::size_t peer = 0);
  node::HttpReply post(const std::string& target, const std::string& body,
                       const std::string& authorization = kOperator,
                       node::Listener listener = node::Listener::kAdmin);
  nlohmann::json get(const std::string& target, std::size_t peer = 0);
  std::string type(const std::string& line, const std::string& user = "U1");

  struct Callback {
    std::string target;
    std::string cookie;
  };
  Callback approve(const std::string& user, const std::string& query = "?for=persona");
  // Starts on peer 0 and returns to peer 1.
  node::HttpReply consent(const std::string& user, const std::string& query = "?for=persona");
  void onboard(const std::string& user, const nlohmann::json& pairs);
  // Adds a connected user with kOwnProfile, whose pair for :palm_tree: is kAwayProfile.
  void enroll(const std::string& user = "U1");
  // Sets a status and waits for the result.
  Profile status(const std::string& emoji, const std::string& user = "U1");

  [[nodiscard]] Profile profile(const std::string& user = "U1") const;
  nlohmann::json listed(const std::string& user = "U1");
  [[nodiscard]] std::vector<std::string> take_events();
  // Whether any peer stores the user's token, valid or not.
  bool stores_token(const std::string& user = "U1");
  // The number of peers whose store contains these bytes.
  int stores_with(const std::string& bytes);

  slack::fake::SlackWebApi slack;
  std::string beach_url = slack.files().put("/beach.png", {kBeachPhoto});
  slack::fake::Bucket bucket;
  // If set, replaces `bucket` for a peer's requests, other than for pictures.
  std::function<slack::HttpResult(std::size_t peer, const slack::HttpCall&)> read_bucket;
  std::vector<node::ApiCall> calls;
  std::size_t downloads = 0;
  bool downloads_fail = false;
  bool outage = false;         // No call reaches Slack.
  std::string loses_response;  // Of the next call of this method.
  std::string rate_limited;    // All calls of this method.
  std::chrono::seconds retry_after{5};
  std::size_t deliveries = 0;
  ReplicaCluster cluster;

 private:
  ReplicaCluster::Options options(const std::function<void(slack::AppSettings&)>& configure);
};

[[nodiscard]] std::string header_of(const node::HttpReply& reply, const std::string& name);

}  // namespace tests::app
