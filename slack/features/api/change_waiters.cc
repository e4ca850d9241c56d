#include "slack/features/api/change_waiters.h"

#include <map>

#include "slack/features/api/inputs.h"

namespace slack::api {

void ChangeWaiters::serve(const ApiRequest& call, const Respond& respond) {
  const Inputs in(call);
  if (auto refusal = in.refusal()) return respond(*refusal);
  if (context_.read_only()) {
    return respond(error_response(503, "this peer cannot store changes, so it receives none"));
  }
  if (waiters_.size() == kWaitersMax) {
    return respond(error_response(503, "too many requests are waiting for changes"));
  }
  Waiter waiter{
      {}, std::string(call.request.query.at("version")), respond, context_.now().steady + kWaitMax};
  if (in["incident"].present()) {
    const auto incident = open_incident(call, call.request.query.at("incident"));
    if (!incident) return respond(incident.error());
    waiter.incident = incident->id;
  } else {
    ++list_waiters_;
  }
  waiters_.push_back(std::move(waiter));
  checked_.reset();
}

std::optional<crdt::Instant> ChangeWaiters::tick(std::uint64_t list_version) {
  if (waiters_.empty()) return std::nullopt;
  const crdt::Instant now = context_.now().steady;
  const std::pair state(context_.log_head(), list_version);
  if (checked_ == state && now < waiters_.front().until) return waiters_.front().until;
  checked_ = state;
  std::map<std::optional<ChannelId>, std::string> versions{
      {std::nullopt, version_text(list_version)}};
  std::erase_if(waiters_, [&](const Waiter& waiter) {
    const auto [entry, added] = versions.try_emplace(waiter.incident);
    if (added) {
      const auto version = incident_version(context_, waiter.incident.value());
      entry->second = version_text(version ? *version : 0);
    }
    if (entry->second == waiter.version && now < waiter.until) return false;
    if (!waiter.incident) --list_waiters_;
    waiter.respond(json_response({{"version", entry->second}}));
    return true;
  });
  return waiters_.empty() ? std::nullopt : std::optional(waiters_.front().until);
}

}  // namespace slack::api
