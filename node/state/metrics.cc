#include "node/state/metrics.h"

#include <cstdlib>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

namespace node {
namespace {

using gossip::PeerStatus;

// "-1.250"
std::string in_seconds(std::chrono::milliseconds time) {
  const auto whole = std::to_string(std::abs(time.count()) / 1000);
  const auto rest = std::to_string(1000 + std::abs(time.count()) % 1000).substr(1);
  return (time.count() < 0 ? "-" : "") + whole + "." + rest;
}

class Exposition {
 public:
  void add(const std::string& name, std::uint64_t value, const std::string& help) {
    add_text(name, std::to_string(value), help);
  }

  // Also adds the metric under its older name, which the alert rules of release 0.6.0 use.
  void add_renamed(const std::string& name, const std::string& older_name, std::uint64_t value,
                   const std::string& help) {
    add(name, value, help);
    add(older_name, value, "Older name of muster_" + name + ".");
  }

  void add_text(const std::string& name, const std::string& value, const std::string& help) {
    begin(name, help);
    out_ += "muster_" + name + " " + value + "\n";
  }

  // Starts a metric that has labels. Follow it with add_line().
  void begin(const std::string& name, const std::string& help) {
    describe(name, help, name.ends_with("_total") ? "counter" : "gauge");
  }

  // The values of the labels must need no escaping.
  void add_line(std::initializer_list<std::pair<std::string_view, std::string_view>> labels,
                const std::string& value) {
    out_ += name_;
    char separator = '{';
    for (const auto& [label, text] : labels) {
      out_.append(1, std::exchange(separator, ',')).append(label).append("=\"").append(text) += '"';
    }
    out_.append("} ").append(value) += '\n';
  }

  // Adds a line for each peer for which `value_of` returns a value.
  void add_each(const std::vector<PeerStatus>& peers, const std::string& name,
                const std::string& help,
                const std::function<std::optional<std::uint64_t>(const PeerStatus&)>& value_of) {
    begin(name, help);
    for (const PeerStatus& peer : peers) {
      if (const auto value = value_of(peer))
        add_line({{"peer", peer.name}}, std::to_string(*value));
    }
  }

  // A line with the value 1 for each of `keys`.
  void add_keys(const std::string& name, const std::vector<std::string>& keys,
                const std::string& help) {
    begin(name, help);
    for (const std::string& key : keys) add_line({{"key", key}}, "1");
  }

  void add_histogram(const slack::Histogram& histogram) {
    describe(std::string(histogram.name) + "_seconds", std::string(histogram.help), "histogram");
    const std::string family = std::exchange(name_, name_ + "_bucket");
    for (const auto& [bound, count] : histogram.buckets) {
      std::string text = in_seconds(bound);
      text.erase(text.find_last_not_of('0') + 1);
      if (text.ends_with('.')) text.pop_back();
      add_line({{"le", text}}, std::to_string(count));
    }
    add_line({{"le", "+Inf"}}, std::to_string(histogram.count));
    out_ += family + "_sum " + in_seconds(histogram.sum) + "\n";
    out_ += family + "_count " + std::to_string(histogram.count) + "\n";
  }

  [[nodiscard]] std::string take() { return std::move(out_); }

 private:
  void describe(const std::string& name, const std::string& help, const char* type) {
    name_ = "muster_" + name;
    out_ += "# HELP " + name_ + " " + help + "\n";
    out_ += "# TYPE " + name_ + " " + type + "\n";
  }

  std::string name_;  // The metric that was begun last.
  std::string out_;
};

std::uint64_t seconds_since_1970(crdt::WallTime time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return seconds.count() < 0 ? 0 : static_cast<std::uint64_t>(seconds.count());
}

void add_store(Exposition& out, const Status& status) {
  out.add("documents", status.digest.documents, "Documents in the store.");
  out.add("records", status.digest.records, "Records in the store.");
  out.add("log_head", status.log_head, "Changes logged since the store was created.");
  if (status.conflicts) {
    out.add("conflicts", *status.conflicts,
            "Tasks with conflicting values that a user must resolve.");
  }
  out.add("unreadable", status.unreadable, "Corrupt documents that await repair.");
  out.add_renamed("corruption_found_total", "damage_found_total", status.corruption.found,
                  "Stored values that failed their checksum.");
  out.add("corruption_repaired_total", status.corruption.repaired,
          "Corrupt values that were repaired.");
  out.add_renamed("corruption_lost_total", "damage_lost_total", status.corruption.lost,
                  "Corrupt values that no peer could repair.");
  out.add("rollbacks_found_total", status.rollbacks_found,
          "Times that another peer revealed a rollback of this store.");
}

void add_retention(Exposition& out, const RetentionStatus& retention) {
  out.add("records_since_seconds", seconds_since_1970(retention.before),
          "Unix time of the retention cutoff. Older records are purged.");
  if (retention.oldest) {
    out.add("oldest_record_seconds", seconds_since_1970(*retention.oldest),
            "Unix time of the oldest record.");
  }
  out.add("retention_waits_for_peers", retention.waits_for.size(),
          "Unreachable or lagging peers that block the purge of expired records.");
}

void add_system(Exposition& out, const SystemFacts& system) {
  out.add("store_bytes", system.store_bytes, "Size of the store file.");
  out.add("disk_free_bytes", system.disk_free_bytes, "Free space on the store's disk.");
  out.add("disk_bytes", system.disk_bytes, "Size of the store's disk.");
  out.add("disk_reserve_bytes", system.disk_reserve_bytes,
          "Free space below which the peer refuses changes.");
  out.add("journal_pages", system.journal_pages, "Pages in the journal of the store.");
  out.add("commits_total", system.commits, "Write transactions committed to disk.");
  out.add("descriptors", system.descriptors, "Open files and connections.");
  out.add("descriptors_max", system.descriptors_max, "Limit on open files and connections.");
  out.add("memory_bytes", system.memory_bytes, "Resident memory of the process.");
  out.add("link_bytes_sent_total", system.link_bytes_sent, "Bytes sent to other peers.");
  out.add("link_bytes_received_total", system.link_bytes_received,
          "Bytes received from other peers.");
  out.add("config_reloads_total", system.config.reloads, "Reloads that changed a setting.");
  out.add("config_reload_failed", system.config.error.empty() ? 0 : 1,
          "1 while the configuration is invalid and the old settings are in effect.");
  out.add_keys("config_restart_needed", system.config.restart_needed,
               "1 for each changed key that takes effect at the next restart.");
}

void add_backup(Exposition& out, const BackupStatus& backup) {
  out.add("backup_interval_seconds", backup.every_seconds,
          "Interval between scheduled backups, or 0 if they are off.");
  out.add("backup_last_success_timestamp_seconds", backup.last_success,
          "Unix time of the newest scheduled backup, or 0 if none is known.");
  out.add("backup_failing", backup.error.empty() ? 0 : 1,
          "1 if the last attempt at a scheduled backup failed.");
}

void add_incident_delays(Exposition& out, const Status& status) {
  const auto notices = status.backlogs.find("notices");
  const slack::WaitingChannels channels =
      notices == status.backlogs.end() ? slack::WaitingChannels{} : notices->second.channels;
  out.add("channels_waiting", channels.count, "Incidents whose channel has not been created yet.");
  out.add_text("channel_wait_seconds", std::to_string(channels.longest_wait.count()),
               "The longest time that an incident has waited for its channel.");
  out.begin("alert_deliveries_refused_total", "Deliveries of alerts that were refused.");
  for (const AlertRefusal& refusal : status.refused_alerts) {
    out.add_line({{"token", refusal.token}, {"cause", refusal.cause}},
                 std::to_string(refusal.count));
  }
}

void add_feature_metrics(Exposition& out, const Status& status) {
  for (const auto& [name, help, value] : status.gauges) {
    out.add(std::string(name), value, std::string(help));
  }
  for (const slack::LabelledCounter& counter : status.labelled_counters) {
    out.begin(std::string(counter.name) + "_total", std::string(counter.help));
    for (const auto& [value, count] : counter.counts) {
      out.add_line({{counter.label, value}}, std::to_string(count));
    }
  }
  for (const slack::Histogram& histogram : status.histograms) out.add_histogram(histogram);
}

void add_peers(Exposition& out, const Status& status) {
  const std::vector<PeerStatus>& peers = status.peers;
  const auto unless_unknown = [](const PeerStatus& peer, std::uint64_t value) {
    return peer.lag_unknown ? std::nullopt : std::optional(value);
  };
  out.add_each(peers, "peer_linked", "1 while the named peer is linked.",
               [](const PeerStatus& peer) { return peer.state == "linked" ? 1 : 0; });
  out.add_each(peers, "peer_alive", "1 while any peer can reach the named peer.",
               [](const PeerStatus& peer) { return peer.member == "alive" ? 1 : 0; });
  out.add_each(
      peers, "peer_draining", "1 while the named peer is drained.",
      [&](const PeerStatus& peer) { return status.member_state_of(peer) == "draining" ? 1 : 0; });
  out.add_each(peers, "peer_secret_mismatch",
               "1 while the named peer has a different signing secret or cluster secret.",
               [](const PeerStatus& peer) {
                 return peer.other_signing_secret || peer.other_cluster_secret ? 1 : 0;
               });
  out.add_each(peers, "peer_lag_rows", "Changes that the named peer has not acknowledged.",
               [=](const PeerStatus& peer) { return unless_unknown(peer, peer.lag); });
  out.add_each(peers, "peer_lag_seconds",
               "Age of the oldest change that the named peer has not acknowledged.",
               [=](const PeerStatus& peer) {
                 return unless_unknown(peer, static_cast<std::uint64_t>(peer.lag_age.count()));
               });
  out.add_each(peers, "peer_skipped_messages",
               "Messages from the named peer that were skipped because they need a newer version.",
               [](const PeerStatus& peer) { return peer.skipped; });
  out.add_each(peers, "peer_protocol_violations", "Protocol violations by the named peer.",
               [](const PeerStatus& peer) { return peer.violations; });
  out.begin("peer_clock_ahead_seconds", "How far the named peer's clock is ahead of this one's.");
  for (const PeerStatus& peer : peers) {
    if (peer.clock_ahead) out.add_line({{"peer", peer.name}}, in_seconds(*peer.clock_ahead));
  }
}

}  // namespace

std::string counter_help(std::string_view counter) {
  static const std::map<std::string_view, std::string> kHelp{
      {"admin_refused", "Admin requests refused for lack of a valid token."},
      {"changes", "Changes made on this peer."},
      {"compared_differed", "Anti-entropy checks that found a difference."},
      {"compared_octets", "Bytes sent for anti-entropy checks."},
      {"compared_same", "Anti-entropy checks that found no difference."},
      {"http_requests", "HTTP requests."},
      {"peer_warnings", "Warnings logged about other peers."},
      {"records_purged", "Expired records purged."},
      {"replies_before_every_peer_had_the_change",
       "Replies sent before all linked peers had acknowledged the change."},
      {"roster_refused", "Roster entries, join requests and peer messages that were rejected."},
      {"slack_calls", "Calls to the Slack Web API."},
      {"slack_calls_rate_limited", "Calls that Slack rate-limited."},
      {"slack_calls_refused", "Calls that Slack refused for another reason."},
      {"slack_calls_unanswered", "Calls that Slack did not answer."},
      {"slack_commands", "Slash commands."},
      {"slack_events", "Events from Slack."},
      {"slack_forged", "Requests that were not signed with this app's secret."},
      {"slack_presses", "Button presses."},
      {"slack_rejected", "Requests rejected by the Slack listener."},
      {"slack_retries", "Requests that Slack retried."},
      {"slack_untimely", "Requests rejected because their timestamp was too old or too new."},
      {"states_united", "Documents merged because they differed despite equal version vectors."},
      {"timeline_events", "Entries written to timelines."}};
  const auto found = kHelp.find(counter);
  return found == kHelp.end() ? "" : found->second;
}

std::string to_prometheus(const Status& status) {
  Exposition out;
  out.add("ready", status.not_ready.empty() ? 1 : 0, "1 while /readyz answers 200.");
  out.add("draining", status.member_state == "draining" ? 1 : 0, "1 while this peer is drained.");
  out.add("complete", status.complete ? 1 : 0, "1 while every other peer is reachable.");
  out.add("read_only", status.read_only ? 1 : 0, "1 while the store refuses changes.");
  out.add("catching_up", status.catching_up.empty() ? 0 : 1,
          "1 while the store is resyncing from other peers.");
  if (status.clock_ahead) {
    out.add_text("clock_ahead_seconds", in_seconds(*status.clock_ahead),
                 "How far this machine's clock is ahead of Slack's.");
  }
  add_store(out, status);
  add_retention(out, status.retention);
  out.add("boards_waiting", status.boards.waiting, "Channels whose board is not up to date.");
  out.add("boards_refused", status.boards.refused.size(),
          "Channels whose board updates Slack refuses.");
  add_incident_delays(out, status);
  if (status.system) add_system(out, *status.system);
  if (status.system) add_backup(out, status.system->backup);
  out.add("oauth_tokens_undecryptable", status.tokens.undecryptable,
          "Stored OAuth tokens that this peer's cluster secret cannot decrypt.");
  add_feature_metrics(out, status);
  add_peers(out, status);
  for (const auto& [name, value] : status.counters) {
    const auto help = status.counter_help.find(name);
    out.add(name + "_total", value,
            help == status.counter_help.end() ? counter_help(name) : help->second);
  }
  return out.take() + (status.system ? status.system->metrics : "");
}

}  // namespace node
