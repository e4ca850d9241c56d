#include "slack/workspace/alert_messages/roster.h"

#include <vector>

#include "slack/domain/alert/decide/attention.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alert_messages {
namespace {

// Has the routes of the last full scan. A firing alert's row has the key of its record.
constexpr std::string_view kScannedRow = "scanned";

}  // namespace

std::optional<PublicAlert> public_alert_of(alerts::AlertRecord record,
                                           const alerts::AlertConfig& config) {
  if (!record.details || record.details->is_private || record.listings.empty()) return std::nullopt;
  alerts::Routing routing = alerts::routing_of(record, config);
  const oncall::Service* service = config.service(routing.service);
  alerts::Alert& alert = record.details->alert;
  std::string text = alerts::alert_text(alert);
  alerts::Caption caption = alerts::caption_of(alert);
  alert.links.clear();
  alert.annotations.clear();
  std::string topic = topic_of(record, config.renames.first_service(routing.service));
  return PublicAlert{std::move(record),
                     std::move(text),
                     std::move(routing),
                     std::move(topic),
                     service == nullptr ? "" : service->channel,
                     std::move(caption)};
}

bool Roster::record_changed(const std::string& key) {
  if (!is_configured_) configure();
  if (is_configured_ && routes_.empty()) return true;
  const alerts::AlertConfig* current = config();
  auto record = alerts::load_record(context_, key);
  if (current == nullptr || !record) return false;
  auto alert = record->firing() ? public_alert_of(*std::move(record), *current) : std::nullopt;
  forget(key);
  if (!alert || alert->channel.empty()) return true;
  context_.local_rows().put(key, "");
  changed_.insert(alert->channel);
  Alerts& alerts = channels_[alert->channel];
  alerts.emplace(key, *std::move(alert));
  return true;
}

void Roster::forget(const std::string& key) {
  for (auto& [channel, alerts] : channels_) {
    if (alerts.erase(key) == 0) continue;
    changed_.insert(channel);
    context_.local_rows().erase(key);
  }
}

void Roster::configure() {
  const alerts::AlertConfig* current = config();
  if (current == nullptr) return;
  is_configured_ = true;
  const std::string before = std::exchange(routes_, {});
  for (const auto& [name, service] : current->services) {
    if (!service.channel.empty()) routes_.append(name).append(" ").append(service.channel) += ' ';
  }
  std::vector<std::string> keys;
  std::string scanned;
  context_.local_rows().scan({}, {}, [&](crdt::BytesView row, const auto& value) {
    if (row == kScannedRow && value) scanned = *value;
    if (alerts::is_record_key(row)) keys.emplace_back(row);
    return true;
  });
  for (const std::string& key : keys) {
    forget(key);
    context_.local_rows().erase(key);
    // A corrupt record is reported again when it has been repaired.
    record_changed(key);
  }
  if (scan_ && before == routes_) return;
  scan_.reset();
  if (scanned == routes_) return;
  context_.local_rows().erase(kScannedRow);
  if (!routes_.empty()) scan_.emplace(documents::kAlertPrefix);
}

void Roster::catch_up() {
  if (!is_configured_) configure();
  if (!scan_) return;
  const std::vector<std::string> keys = scan_->next(context_);
  if (scan_->done()) {
    scan_.reset();
    context_.local_rows().put(kScannedRow, routes_);
  }
  for (const std::string& key : keys) {
    if (alerts::is_record_key(key)) record_changed(key);
  }
}

const Roster::Alerts& Roster::alerts_in(const std::string& channel) const {
  static const Alerts kNone;
  const auto found = channels_.find(channel);
  return found == channels_.end() ? kNone : found->second;
}

}  // namespace slack::alert_messages
