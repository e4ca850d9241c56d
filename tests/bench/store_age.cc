// Store age: the size of a store over months of alerts, in virtual time
//
// One production replica with default settings writes to LMDB in $TMPDIR. Each alert has a new key,
// pages one person by itself, is acknowledged and resolves. Each service gets 20 alerts a day.
#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "crdt/base/check.h"
#include "node/disk/lmdb_store.h"
#include "node/engine/driver.h"
#include "node/os/system_facts.h"
#include "slack/domain/oncall/provider.h"
#include "tests/bench/arguments.h"
#include "tests/support/process.h"

namespace {

using nlohmann::json;
using Time = std::chrono::microseconds;

constexpr std::size_t kAlertsPerService = 20;
constexpr std::size_t kRetentionDays = 30;
constexpr const char* kToken = "operator.bench";

// Time jumps to each deadline of the replica. Its provider accepts every message.
class AgingPeer final : public node::Performer {
 public:
  explicit AgingPeer(node::Store& store) : driver_(store, *this, config(), {}, clocks()) {}

  json post(const std::string& target, const json& body) {
    reply_ = {};
    run(node::HttpRequest{.exchange = {++exchanges_},
                          .uuid = {exchanges_, 1},
                          .listener = node::Listener::kAdmin,
                          .method = "POST",
                          .target = target,
                          .authorization = std::string("Bearer ") + kToken,
                          .body = body.dump()});
    while (reply_.status == 0) pass(std::chrono::milliseconds(10));
    if (reply_.status != 200) throw std::runtime_error(target + ": " + reply_.body);
    return json::parse(reply_.body);
  }

  void pass(Time time) {
    for (const Time end = now_ + time; now_ < end;) {
      const auto deadline = driver_.wake_at().value_or(crdt::Instant(end)).time_since_epoch();
      now_ = std::min(end, std::max(now_ + Time(100), std::chrono::ceil<Time>(deadline)));
      run(node::Wake{});
    }
  }

  [[nodiscard]] std::size_t messages() const { return messages_; }

 private:
  static node::ReplicaConfig config() {
    node::ReplicaConfig config;
    config.name = config.gossip.cluster = config.signing_secret = "bench";
    config.admin_tokens = {{"operator", node::AdminRole::kOperator, node::hash_token(kToken)}};
    crdt::Rng rng(crdt::Rng::Seed{1});
    config.gossip.identity = gossip::draw_private_key(rng);
    config.gossip.cluster_secret.emplace().bytes.fill(1);
    config.slack_calls = config.app.has_slack = false;
    config.app.of<slack::oncall::PagingSettings>().providers["webhook"] = {
        .url = "https://receiver.test"};
    return config;
  }

  [[nodiscard]] crdt::Now clocks() const {
    return {crdt::Instant(now_), crdt::WallTime(std::chrono::years(57) + now_)};
  }

  void run(node::Event event) {
    CHECK(driver_.submit(std::move(event)));
    while (!driver_.idle()) driver_.run_batch(clocks());
  }

  void perform(node::Effects&& effects) override {
    if (!effects.replies.empty()) reply_ = effects.replies.back();
    messages_ += effects.posts.size();
    for (const node::PostCall& call : effects.posts)
      CHECK(driver_.submit(node::PostAnswer{call.call, {.status = 200}}));
  }
  void drop_links() override {}
  void drop_exchanges(node::ExchangeId) override {}

  Time now_ = std::chrono::minutes(1);
  std::uint64_t exchanges_ = 0;
  std::size_t messages_ = 0;
  node::HttpReply reply_;
  node::Driver driver_;
};

json company_file(std::size_t services) {
  json file = json::parse(R"({"alerts": {"rules": [{"service": {"label": "service"}}]}})");
  for (std::size_t i = 0; i < services; ++i) {
    const std::string n = std::to_string(i);
    file["people"]['u' + n]["contacts"][0]["webhook"] = true;
    file["policies"]['p' + n]["steps"][0]["notify"][0]["person"] = 'u' + n;
    file["services"]['s' + n]["policy"] = 'p' + n;
  }
  return file;
}

void run_alert(AgingPeer& peer, std::size_t number, std::size_t services, Time time) {
  const std::string key = "host" + std::to_string(number) + ".example.com";
  json alert{{"key", key},
             {"title", "High error rate on " + key},
             {"severity", "error"},
             {"description", "More than 5% of the requests have failed for five minutes"},
             {"labels", {{"instance", key}, {"service", 's' + std::to_string(number % services)}}}};
  const std::string id = peer.post("/api/v1/alerts/generic", alert).at("alert");
  peer.pass(time / 3);
  peer.post("/api/v1/alerts/" + id + "/commands", {{"text", "ack"}});
  peer.pass(time / 3);
  alert["status"] = "resolved";
  peer.post("/api/v1/alerts/generic", alert);
  peer.pass(time / 3);
}

// Returns the size of the file, and the bytes of the keys and values of each kind of row.
std::map<std::string, double> sizes_of(node::Store& store) {
  std::map<std::string, double> bytes{{"file", store.size().used_bytes}};
  store.begin().scan("a", "z", [&](crdt::BytesView key, crdt::BytesView value) {
    const char* kind = key[0] == 'd' ? "documents" : key[0] == 'r' ? "records" : "indexes";
    bytes[key[0] == 'l' ? "log" : kind] += static_cast<double>(key.size() + value.size());
    return true;
  });
  store.abort();
  return bytes;
}

void measure(const bench::Sizes& sizes) {
  const std::size_t per_day = sizes[0];
  const std::size_t services = std::max<std::size_t>(per_day / kAlertsPerService, 1);
  const tests::TemporaryFolder folder;
  const auto store = node::LmdbStore::open({folder.path(), "bench", "bench"}).value();
  AgingPeer peer(*store);
  peer.post("/apply", company_file(services));
  auto before = sizes_of(*store);
  const std::size_t count = per_day * kRetentionDays;
  const Time apart = Time(std::chrono::days(1)) / static_cast<Time::rep>(per_day);
  for (std::size_t period = 1; period <= sizes[1]; ++period) {
    for (std::size_t i = 0; i < count; ++i) run_alert(peer, period * count + i, services, apart);
    const auto after = sizes_of(*store);
    std::printf("Day %zu: %zu messages, %.1f MB, %zu MiB of memory. Bytes added for each alert:",
                period * kRetentionDays, peer.messages(), after.at("file") / 1e6,
                static_cast<std::size_t>(node::resident_anonymous_bytes() >> 20));
    for (const auto& [kind, bytes] : after)
      std::printf(" %s %.0f", kind.c_str(), (bytes - before[kind]) / static_cast<double>(count));
    std::puts("");
    before = after;
  }
}

}  // namespace

int main(int argc, char** argv) {
  return bench::run_with_sizes(argc, argv, "store_age [ALERTS_PER_DAY [PERIODS]]", {2000, 4},
                               measure);
}
