#include "tests/node/replica/app/world.h"

#include <gtest/gtest.h>

#include "crdt/repository/repository.h"
#include "node/os/time_zone.h"
#include "slack/workspace/persona/model/settings.h"
#include "tests/support/case_count.h"

namespace tests::app {

using namespace std::chrono_literals;
using nlohmann::json;

namespace {

bool wants_one_peer = false;

}  // namespace

OnePeer::OnePeer() { wants_one_peer = true; }
OnePeer::~OnePeer() { wants_one_peer = false; }

std::string header_of(const node::HttpReply& reply, const std::string& name) {
  for (const auto& [key, value] : reply.headers) {
    if (key == name) return value;
  }
  return {};
}

World::World(const std::function<void(slack::AppSettings&)>& configure,
             slack::fake::SlackSetup setup)
    : slack("xoxb-configured", std::move(setup)),
      cluster(wants_one_peer && !kFullCounts ? 1 : 3, 1, options(configure)) {
  cluster.settle();
  cluster.pass(3s);
}

ReplicaCluster::Options World::options(const std::function<void(slack::AppSettings&)>& configure) {
  ReplicaCluster::Options options;
  options.configure = [this, configure](std::size_t, node::ReplicaConfig& config) {
    config.gossip.cluster_secret.emplace().bytes.fill(7);
    config.app = {};
    config.app.client_id = slack.setup().client_id;
    config.app.client_secret = slack.setup().client_secret;
    config.app.public_url = "https://muster.test";
    config.utc_offset = node::utc_offset_of;
    config.app.console_url = "https://console.test";
    config.app.of<slack::PersonaSettings>().sweep_every = 24h * 365;
    if (configure) configure(config.app);
  };
  options.slack = [this](std::size_t, const node::ApiCall& call) -> node::ApiAnswer {
    calls.push_back(call);
    if (outage) return {.call = call.call, .unsent = true};
    if (call.method == rate_limited) return {call.call, 429, retry_after};
    const auto reply =
        slack.perform(now(), call.method, call.body, call.token, call.image, call.url);
    EXPECT_NE(reply.status, 429) << call.method;
    if (call.method == loses_response) {
      loses_response.clear();
      return {call.call};
    }
    return {call.call,   reply.status, reply.retry_after,
            reply.body,  false,        std::chrono::floor<std::chrono::seconds>(now()),
            reply.scopes};
  };
  options.pictures = [this](const node::PictureCall& call) -> slack::PictureOutcome {
    ++downloads;
    if (downloads_fail) return {.error = "the server answered 404"};
    if (call.job.source.starts_with("s3://")) return bucket.fetch_picture(call.job.source);
    return slack::fake::fetch_picture(slack, now(), call.job, call.token);
  };
  options.bucket = [this](std::size_t peer, const slack::HttpCall& call) {
    return read_bucket ? read_bucket(peer, call) : bucket.answer(call);
  };
  return options;
}

void World::run(std::chrono::seconds time) {
  for (const auto until = now() + time; now() < until; cluster.pass(250ms)) {
    for (const std::string& event : take_events()) {
      while (!cluster.running(++deliveries % cluster.size())) continue;
      EXPECT_EQ(send(event, deliveries % cluster.size()).status, 200);
    }
  }
}

std::vector<std::string> World::take_events() {
  std::vector<std::string> bodies;
  for (const auto& event : slack.events().take()) bodies.push_back(event.body);
  return bodies;
}

node::HttpReply World::send(const std::string& body, std::size_t peer, bool retry) {
  node::HttpRequest request = cluster.request(cluster.sign(body));
  if (body.starts_with('{')) request.content_type = "application/json";
  request.retry = retry;
  node::HttpReply reply = cluster.ask(peer, request);
  const bool is_command = !body.starts_with('{') && !body.starts_with("payload=");
  if (is_command && reply.status == 200 && !reply.body.empty()) {
    const auto accepted = slack.responses().accept_reply(reply.body);
    EXPECT_TRUE(accepted) << accepted.error().message;
  }
  return reply;
}

node::HttpReply World::browse(const std::string& target, const std::string& cookie,
                              std::size_t peer) {
  return cluster.ask(peer, {.method = "GET", .target = target, .cookie = cookie});
}

node::HttpReply World::post(const std::string& target, const std::string& body,
                            const std::string& authorization, node::Listener listener) {
  return cluster.ask(0, {.listener = listener,
                         .method = "POST",
                         .target = target,
                         .authorization = authorization,
                         .body = body});
}

json World::get(const std::string& target, std::size_t peer) {
  return json::parse(cluster.ask(peer, ReplicaCluster::get(target)).body);
}

std::string World::type(const std::string& line, const std::string& user) {
  return send(slack.client().command(now(), user, line)).body;
}

World::Callback World::approve(const std::string& user, const std::string& query) {
  const node::HttpReply redirect = browse("/slack/install" + query);
  const std::string cookie = header_of(redirect, "Set-Cookie");
  return {slack::fake::url_target(
              slack.oauth().approve(now(), header_of(redirect, "Location"), user).value()),
          "other=1; " + cookie.substr(0, cookie.find(';'))};
}

node::HttpReply World::consent(const std::string& user, const std::string& query) {
  const Callback callback = approve(user, query);
  return browse(callback.target, callback.cookie, 1);
}

void World::onboard(const std::string& user, const json& pairs) {
  const auto reply = post("/onboard", json{{"users", {{user, pairs}}}}.dump());
  EXPECT_EQ(reply.status, 200) << reply.body;
}

void World::enroll(const std::string& user) {
  if (slack.users().find(user) == nullptr) slack.users().add({user, "Ann", kOwnPhoto});
  EXPECT_EQ(consent(user).status, 200);
  onboard(user, {{":palm_tree:", {{"name", kAwayProfile.first}, {"picture", beach_url}}}});
  run(2s);
}

Profile World::status(const std::string& emoji, const std::string& user) {
  slack.users().set_status(now(), user, emoji);
  run(8s);
  return profile(user);
}

Profile World::profile(const std::string& user) const {
  return {slack.users().at(user).name, slack.users().at(user).photo};
}

json World::listed(const std::string& user) { return get("/personas?user=" + user)["users"][0]; }

bool World::stores_token(const std::string& user) {
  bool found = false;
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
    node::MemoryStore store = cluster.placed(peer);
    crdt::Repository repository;
    repository.use(store.begin());
    EXPECT_TRUE(repository.open());
    const crdt::Document document = repository.copy_of("token/T1/" + user).value();
    for (const crdt::Leaf& leaf : document.at("token")) found = found || !leaf.value.empty();
    store.abort();
  }
  return found;
}

int World::stores_with(const std::string& bytes) {
  int count = 0;
  for (std::size_t peer = 0; peer < cluster.size(); ++peer) {
    bool found = false;
    cluster.store(peer).begin().scan({}, {}, [&](crdt::BytesView, crdt::BytesView value) {
      found = value.find(bytes.substr(0, 100)) != crdt::BytesView::npos;
      return !found;
    });
    cluster.store(peer).abort();
    count += found ? 1 : 0;
  }
  return count;
}

}  // namespace tests::app
