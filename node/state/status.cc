#include "node/state/status.h"

#include "crdt/base/bytes.h"
#include "node/core/version.h"
#include "node/state/retention.h"
#include "slack/base/json/json_writer.h"

namespace node {
namespace {

std::string hex(std::uint64_t value) { return crdt::to_hex(crdt::big_endian(value)); }

void count(slack::JsonWriter& json, std::string_view name, std::uint64_t value) {
  json.key(name).number(static_cast<std::int64_t>(value));
}

void write_suffix(slack::JsonWriter& json, char suffix) {
  json.field("task_suffix", std::string_view(&suffix, 1));
}

// Omits an empty list.
void write_list(slack::JsonWriter& json, std::string_view name, const auto& strings) {
  if (strings.empty()) return;
  json.key(name).begin_array();
  for (const std::string& text : strings) json.string(text);
  json.end_array();
}

void write_features(slack::JsonWriter& json, const gossip::FeatureVersions& features) {
  if (features.empty()) return;
  json.key("features").begin_object();
  for (const auto& [name, version] : features) count(json, name, version);
  json.end_object();
}

void write(slack::JsonWriter& json, const SystemFacts& system) {
  json.begin_object();
  count(json, "store_bytes", system.store_bytes);
  count(json, "disk_free_bytes", system.disk_free_bytes);
  count(json, "disk_bytes", system.disk_bytes);
  count(json, "disk_reserve_bytes", system.disk_reserve_bytes);
  count(json, "journal_pages", system.journal_pages);
  count(json, "commits", system.commits);
  count(json, "descriptors", system.descriptors);
  count(json, "descriptors_max", system.descriptors_max);
  count(json, "memory_bytes", system.memory_bytes);
  count(json, "link_bytes_sent", system.link_bytes_sent);
  count(json, "link_bytes_received", system.link_bytes_received);
  if (!system.export_error.empty()) json.field("export_error", system.export_error);
  json.end_object();
}

void write(slack::JsonWriter& json, const ReloadStatus& config) {
  json.begin_object().field("file", config.file);
  count(json, "reloads", config.reloads);
  if (!config.error.empty()) json.field("error", config.error);
  write_list(json, "restart_needed", config.restart_needed);
  json.end_object();
}

void write(slack::JsonWriter& json, const BackupStatus& backup) {
  json.begin_object();
  count(json, "interval_seconds", backup.every_seconds);
  if (backup.last_success > 0) count(json, "last_success", backup.last_success);
  if (!backup.error.empty()) json.field("error", backup.error);
  json.end_object();
}

void write(slack::JsonWriter& json, const TokenCounts& tokens) {
  json.begin_object();
  count(json, "readable", tokens.readable);
  count(json, "undecryptable", tokens.undecryptable);
  json.end_object();
}

void write(slack::JsonWriter& json, const SignatureCounts& signatures) {
  json.begin_object();
  count(json, "genuine", signatures.genuine);
  count(json, "forged", signatures.forged);
  json.end_object();
}

void write(slack::JsonWriter& json, const gossip::PeerStatus& peer, std::string_view member_state) {
  json.begin_object();
  json.field("name", peer.name).field("address", peer.address).field("state", peer.state);
  if (!member_state.empty()) json.field("member_state", member_state);
  json.key("their_cursor").number(static_cast<std::int64_t>(peer.their_cursor));
  json.key("our_cursor").number(static_cast<std::int64_t>(peer.our_cursor));
  if (!peer.lag_unknown) json.key("lag").number(static_cast<std::int64_t>(peer.lag));
  if (!peer.lag_unknown && peer.lag > 0) json.key("lag_seconds").number(peer.lag_age.count());
  json.field("member", peer.member);
  json.key("member_for_s").number(static_cast<std::int64_t>(peer.member_for.count()));
  json.key("incarnation").number(static_cast<std::int64_t>(peer.incarnation));
  if (peer.clock_ahead) json.key("clock_ahead_ms").number(peer.clock_ahead->count());
  if (!peer.dial_error.empty()) json.field("trouble", peer.dial_error);
  if (peer.violations > 0) count(json, "protocol_violations", peer.violations);
  if (peer.duplicate_identity) json.key("duplicate_identity").boolean(true);
  if (peer.is_too_old) json.key("too_old").boolean(true);
  if (peer.other_signing_secret) json.key("other_signing_secret").boolean(true);
  if (peer.other_cluster_secret) json.key("other_cluster_secret").boolean(true);
  if (peer.skipped > 0) count(json, "skipped_messages", peer.skipped);
  json.key("catching_up").boolean(peer.catching_up);
  if (peer.suffix != 0) write_suffix(json, peer.suffix);
  if (!peer.software.empty()) json.field("software", peer.software);
  if (peer.keep_days > 0) json.key("retention_days").number(peer.keep_days);
  write_features(json, peer.features);
  json.field("public_key", gossip::to_hex(peer.public_key));
  json.end_object();
}

void write(slack::JsonWriter& json, const RetentionStatus& retention) {
  json.begin_object();
  json.key("days").number(retention.keep / std::chrono::hours(24));
  if (retention.before != crdt::WallTime{}) json.field("since", date_text(retention.before));
  if (retention.oldest) json.field("oldest", date_text(*retention.oldest));
  if (retention.documents > 0) count(json, "forgotten", retention.documents);
  write_list(json, "waits_for", retention.waits_for);
  json.end_object();
}

void write_backlog_fields(slack::JsonWriter& json, const slack::Backlog& backlog) {
  count(json, "waiting", backlog.waiting);
  if (const slack::WaitingChannels& channels = backlog.channels; channels.count > 0) {
    json.key("channels").begin_object();
    count(json, "waiting", channels.count);
    json.key("longest_wait_seconds").number(channels.longest_wait.count());
    if (!channels.error.empty()) json.field("error", channels.error);
    json.end_object();
  }
  write_list(json, "missing_scopes", backlog.missing_scopes);
  if (!backlog.refused.empty()) {
    json.key("refused").begin_object();
    for (const auto& [where, error] : backlog.refused) json.field(where, error);
    json.end_object();
  }
}

void write(slack::JsonWriter& json, const BoardStatus& boards) {
  json.begin_object();
  json.key("kept").boolean(boards.kept);
  if (!boards.kept) json.field("why_not", "no bot token is configured");
  write_backlog_fields(json, boards);
  json.end_object();
}

void write_backlogs(slack::JsonWriter& json, const Status& status) {
  if (status.backlogs.empty()) return;
  json.key("backlogs").begin_object();
  for (const auto& [feature, backlog] : status.backlogs) {
    json.key(feature).begin_object();
    write_backlog_fields(json, backlog);
    json.end_object();
  }
  json.end_object();
}

void write_refused_alerts(slack::JsonWriter& json, const std::vector<AlertRefusal>& refusals) {
  if (refusals.empty()) return;
  json.key("refused_alerts").begin_array();
  for (const AlertRefusal& refusal : refusals) {
    json.begin_object().field("token", refusal.token).field("cause", refusal.cause);
    count(json, "count", refusal.count);
    json.key("seconds_ago").number(refusal.age.count());
    json.field("error", refusal.error).end_object();
  }
  json.end_array();
}

void write_system_fields(slack::JsonWriter& json, const SystemFacts& system) {
  json.key("system");
  write(json, system);
  json.key("config");
  write(json, system.config);
  json.key("backup");
  write(json, system.backup);
}

}  // namespace

std::string_view Status::member_state_of(const gossip::PeerStatus& peer) const {
  const auto found = member_states.find(peer.public_key);
  return found == member_states.end() ? std::string_view() : found->second;
}

std::map<std::string, std::uint64_t> Counters::by_name() const {
  return {{"admin_refused", admin_refused},
          {"changes", changes},
          {"http_requests", http_requests},
          {"peer_warnings", peer_warnings},
          {"replies_before_every_peer_had_the_change", replies_before_every_peer_had_the_change},
          {"slack_commands", slack_commands},
          {"slack_events", slack_events},
          {"slack_forged", slack_forged},
          {"slack_presses", slack_presses},
          {"slack_rejected", slack_rejected},
          {"slack_retries", slack_retries},
          {"slack_untimely", slack_untimely},
          {"timeline_events", timeline_events}};
}

std::string to_json(const Status& status) {
  std::string out;
  slack::JsonWriter json(out);
  json.begin_object();
  json.field("name", status.name);
  json.field("software", "muster " + std::string(kVersion));
  json.key("time").number(
      std::chrono::floor<std::chrono::seconds>(status.time.time_since_epoch()).count());
  json.key("uptime_seconds").number(status.uptime.count());
  json.key("ready").boolean(status.not_ready.empty());
  if (!status.not_ready.empty()) json.field("not_ready", status.not_ready);
  json.field("replica", hex(status.epoch.value)).field("run", hex(status.epoch.value));
  json.key("log_head").number(static_cast<std::int64_t>(status.log_head));
  json.key("documents").number(static_cast<std::int64_t>(status.digest.documents));
  json.key("records").number(static_cast<std::int64_t>(status.digest.records));
  json.field("state_hash", hex(status.digest.hash));
  json.key("read_only").boolean(status.read_only);
  json.key("complete").boolean(status.complete);
  json.field("catching_up", status.catching_up);
  json.key("rollbacks_found").number(static_cast<std::int64_t>(status.rollbacks_found));
  if (status.duplicate_identity) json.key("duplicate_identity").boolean(true);
  if (!status.unknown_peer.empty()) json.field("unknown_peer", status.unknown_peer);
  count(json, "corruption_found", status.corruption.found);
  count(json, "corruption_repaired", status.corruption.repaired);
  count(json, "corruption_lost", status.corruption.lost);
  json.key("unreadable").number(static_cast<std::int64_t>(status.unreadable));
  if (status.conflicts) {
    json.key("conflicts").number(static_cast<std::int64_t>(*status.conflicts));
  }
  if (status.clock_ahead) json.key("clock_ahead_ms").number(status.clock_ahead->count());
  write_suffix(json, status.suffix);
  if (!status.member_state.empty()) json.field("member_state", status.member_state);
  if (!status.member_name.empty()) json.field("member_name", status.member_name);
  json.key("peers").begin_array();
  for (const gossip::PeerStatus& peer : status.peers)
    write(json, peer, status.member_state_of(peer));
  json.end_array();
  write_list(json, "roster_refused", status.roster_refused);
  const OperatorKeyStatus& keys = status.operator_keys;
  if (!keys.unapproved.empty()) write_list(json, "unapproved", keys.unapproved);
  if (!keys.void_removals.empty()) write_list(json, "void_removals", keys.void_removals);
  if (keys.split) json.key("operator_keys_split").boolean(true);
  if (keys.file_changed) json.key("membership_changed").boolean(true);
  write_features(json, status.features);
  json.key("retention");
  write(json, status.retention);
  json.key("boards");
  write(json, status.boards);
  write_backlogs(json, status);
  write_refused_alerts(json, status.refused_alerts);
  if (status.system) write_system_fields(json, *status.system);
  json.key("oauth_tokens");
  write(json, status.tokens);
  if (status.since_secret_change) {
    json.key("signatures_since_secret_change");
    write(json, *status.since_secret_change);
  }
  json.key("counters").begin_object();
  for (const auto& [name, value] : status.counters) {
    json.key(name).number(static_cast<std::int64_t>(value));
  }
  json.end_object().end_object();
  return out;
}

}  // namespace node
