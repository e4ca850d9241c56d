// One feature's outbound work: selects the bot token for each call, queues the calls that may wait
// for the rate limiter, and routes the results of pictures and requests back.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <string>

#include "node/replica/slack_calls.h"
#include "slack/workspace/feature/token_store.h"

namespace node {

// See slack::SlackServices and slack::FeatureContext for the contracts.
class FeatureCalls final : public slack::SlackServices {
 public:
  FeatureCalls(ReplicaCore& core, SlackCalls& calls, slack::FeatureContext& context);

  [[nodiscard]] const slack::Vault& vault() const override { return core_.vault; }
  [[nodiscard]] bool calls_slack() const override { return core_.config.slack_calls; }
  [[nodiscard]] crdt::Instant next_call_at(const slack::CallTarget& target) const override {
    return calls_.next_at(core_.now.steady, target);
  }
  bool call(const slack::CallTarget& target, std::string arguments,
            slack::OnCallResult on_result) override;
  void call_soon(const slack::CallTarget& target, std::string arguments,
                 slack::OnCallResult on_result) override;
  void convert_picture(const std::string& installation, slack::PictureJob job,
                       slack::OnPicture on_result) override;

  [[nodiscard]] bool is_installed(const std::string& installation) const {
    return !tokens_.access_token({installation}).empty();
  }
  void request(slack::HttpCall call, slack::OnHttpResult on_result);

  // Ignores answers to other features' calls.
  void complete(const PictureAnswer& answer);
  void complete(const PostAnswer& answer);
  // Sends or fails waiting calls. Returns when to call it again.
  [[nodiscard]] std::optional<crdt::Instant> flush();

 private:
  struct Waiting {
    slack::CallTarget target;
    std::string arguments;
    slack::OnCallResult on_result;
    crdt::Instant until;
  };

  ReplicaCore& core_;
  SlackCalls& calls_;
  slack::TokenStore tokens_;
  std::list<Waiting> waiting_;
  std::map<ApiCallId, slack::OnPicture> pictures_;
  std::map<ApiCallId, slack::OnHttpResult> posts_;
};

}  // namespace node
