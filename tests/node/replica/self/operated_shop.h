// The shop, with the operator Olga, who gets e-mail. Each peer sends a heartbeat.
#pragma once

#include "slack/features/alerts/heartbeats/settings.h"
#include "tests/node/replica/services/shop.h"

namespace tests::paging {

inline constexpr const char* kOlgaUsesNtfy =
    R"({"people": {"olga": {"contacts": [{"ntfy": "olga"}]}}})";

class OperatedShop : public Shop {
 public:
  explicit OperatedShop(const std::string& more = "{}", bool has_slack = false)
      : Shop(with_operator(more), [has_slack](slack::AppSettings& app) {
          app.has_slack = has_slack;
          app.of<slack::HeartbeatSettings>() = {"https://monitor.test/beat", 10s};
        }) {
    // A peer without a disk checks its health less and less often.
    for (std::size_t peer = 0; peer < 3; ++peer) set_free_space(peer, 50);
  }

  void set_free_space(std::size_t peer, std::uint64_t percent) {
    static_cast<void>(cluster.driver(peer).submit(node::SystemFacts{
        .disk_free_bytes = percent << 30, .disk_bytes = std::uint64_t{100} << 30}));
  }

  // Like wait(), but faster, because providers answer only every two seconds.
  void idle(std::chrono::seconds time) {
    for (; time > 0s; time -= 2s) {
      cluster.pass(2s);
      wait(0s);
    }
  }
  void fail(const std::string& channel, int status) {
    fault = [=](const Request& request) {
      return request.channel == channel ? std::optional(slack::HttpResult{status}) : std::nullopt;
    };
  }
  // The titles of the firing self-alerts. That of an urgent one begins with "!".
  std::vector<std::string> own(std::size_t peer = 0) {
    std::vector<std::string> titles;
    const json list = read("/alerts?state=firing&service=Muster", {.peer = peer});
    for (const json& one : list.at("alerts"))
      titles.push_back((one.at("urgent") == true ? "!" : "") + one.value("title", ""));
    return titles;
  }
  // The texts of the delivered messages whose address begins so.
  [[nodiscard]] std::vector<std::string> told(const std::string& address = "olga") const {
    std::vector<std::string> texts;
    for (const Request& one : requests) {
      if (one.accepted && one.to.starts_with(address)) texts.push_back(one.text());
    }
    return texts;
  }
  // Half a minute passes.
  bool beats() {
    const std::size_t before = count("heartbeat");
    idle(30s);
    return count("heartbeat") > before;
  }

 private:
  // Olga is not the fallback, so that she gets only what Muster says about itself.
  static std::string with_operator(const std::string& more) {
    json file = json::parse(R"({"people": {"olga": {"operator": true, "email": "olga@shop.test"}},
                        "safeguards": {"fallback": "never"}})");
    file.merge_patch(json::parse(more));
    return file.dump();
  }
};

}  // namespace tests::paging
