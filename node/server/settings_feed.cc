#include "node/server/settings_feed.h"

#include "node/config/cluster_settings.h"
#include "node/config/local_access.h"
#include "node/config/pending_settings.h"
#include "slack/base/json/json_reader.h"

namespace node {

void SettingsFeed::start(crdt::Transaction& txn) {
  stored_ = read_cluster_settings(txn, reloader_.running());
  pending_ = read_pending_settings(reloader_.running().data_dir);
  reloader_.start_with(with_pending_settings(stored_, pending_));
}

void SettingsFeed::follow(const std::shared_ptr<const SharedSettings>& shared) {
  if (shared == followed_) return;
  followed_ = shared;
  stored_ = forms_after(stored_, *shared);
  publish();
}

void SettingsFeed::poll() {
  const std::string data_dir = reloader_.running().data_dir;
  pending_ = read_pending_settings(data_dir);
  std::erase_if(pending_,
                [&](const auto& one) { return form_in(undeleted_, one.first) == one.second; });
  std::erase_if(refusals_, [&](const auto& one) { return !pending_.contains(one.first); });
  asked_.clear();  // A replica that was replaced does not answer.
  for (const auto& [name, changes] : pending_) {
    const auto token = read_token(operator_token_file(data_dir));
    if (!token) {
      refusals_[name] = token.error().message;
      continue;
    }
    HttpRequest request{intake_.next_exchange(), intake_.next_uuid(), Listener::kAdmin, "PATCH",
                        "/settings/" + name};
    request.authorization = "Bearer " + *token;
    request.body = slack::json_text(changes);
    asked_[request.exchange] = name;
    static_cast<void>(intake_.submit(std::move(request)));  // The next poll tries again.
  }
  publish();
}

bool SettingsFeed::reply(const HttpReply& reply) {
  const auto asked = asked_.extract(reply.exchange);
  if (asked.empty()) return false;
  const std::string& name = asked.mapped();
  if (reply.status != 200) {
    refusals_[name] = slack::string_at(slack::parse_json(reply.body).value_or(nullptr), "error");
    return true;
  }
  const auto removed =
      remove_pending_settings(reloader_.running().data_dir, name, pending_.at(name));
  if (!removed) {
    intake_.note({Level::kError, {}, removed.error().message});
    undeleted_[name] = pending_.at(name);
  }
  pending_.erase(name);
  refusals_.erase(name);
  return true;
}

void SettingsFeed::publish() {
  reloader_.share(with_pending_settings(stored_, pending_), refusals_);
}

}  // namespace node
