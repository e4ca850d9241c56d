#include "node/state/metrics.h"

#include <cstdlib>
#include <functional>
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

  void add_text(const std::string& name, const std::string& value, const std::string& help) {
    begin(name, help);
    out_ += "muster_" + name + " " + value + "\n";
  }

  // A line for each peer of which it is known.
  void add_each(const std::vector<PeerStatus>& peers, const std::string& name,
                const std::string& help,
                const std::function<std::optional<std::uint64_t>(const PeerStatus&)>& value_of) {
    begin(name, help);
    for (const PeerStatus& peer : peers) {
      const auto value = value_of(peer);
      if (!value) continue;
      out_ += "muster_" + name + "{peer=\"" + peer.name + "\"} " + std::to_string(*value) + "\n";
    }
  }

  // A line with the value 1 for each of `keys`, which must need no escaping.
  void add_keys(const std::string& name, const std::vector<std::string>& keys,
                const std::string& help) {
    begin(name, help);
    for (const std::string& key : keys) {
      out_.append("muster_").append(name).append("{key=\"").append(key).append("\"} 1\n");
    }
  }

  [[nodiscard]] std::string take() { return std::move(out_); }

 private:
  void begin(const std::string& name, const std::string& help) {
    const bool counts_up = name.ends_with("_total");
    out_ += "# HELP muster_" + name + " " + help + "\n";
    out_ += "# TYPE muster_" + name + (counts_up ? " counter\n" : " gauge\n");
  }

  std::string out_;
};

std::uint64_t seconds_since_1970(crdt::WallTime time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
  return seconds.count() < 0 ? 0 : static_cast<std::uint64_t>(seconds.count());
}

void add_store(Exposition& out, const Status& status) {
  out.add("documents", status.digest.documents, "Documents in the store.");
  out.add("records", status.digest.records, "Records in the store.");
  out.add("log_head", status.log_head, "Changes in this peer's log since its store began.");
  if (status.conflicts) {
    out.add("conflicts", *status.conflicts,
            "Tasks with two values at once, until a person picks one.");
  }
  out.add("unreadable", status.unreadable, "Damaged documents that are not healed yet.");
  out.add("damage_found_total", status.damage.found, "Stored values that failed their checksum.");
  out.add("damage_healed_total", status.damage.healed,
          "Damaged values that were healed from another peer.");
  out.add("damage_lost_total", status.damage.lost, "Damaged values that no peer had.");
  out.add("rollbacks_found_total", status.rollbacks_found,
          "Times that others knew more of this store than it did.");
}

void add_retention(Exposition& out, const RetentionStatus& retention) {
  out.add("records_since_seconds", seconds_since_1970(retention.before),
          "Records from before this moment are forgotten, in seconds since 1970.");
  if (retention.oldest) {
    out.add("oldest_record_seconds", seconds_since_1970(*retention.oldest),
            "When the oldest record was made, in seconds since 1970.");
  }
  out.add("retention_waits_for_peers", retention.waits_for.size(),
          "Peers without which no record is forgotten that is due.");
  out.add("retention_waits_for_slack", retention.waits_for_slack ? 1 : 0,
          "1 while, for want of requests, nobody knows what is due.");
}

void add_system(Exposition& out, const SystemFacts& system) {
  out.add("store_bytes", system.store_bytes, "Size of the store's file.");
  out.add("disk_free_bytes", system.disk_free_bytes, "Free on the store's disk.");
  out.add("journal_pages", system.journal_pages, "Pages in the journal of the store.");
  out.add("commits_total", system.commits,
          "Transactions of changes that were written to the disk.");
  out.add("descriptors", system.descriptors, "Open files and connections.");
  out.add("memory_bytes", system.memory_bytes, "Resident memory of the process.");
  out.add("link_bytes_sent_total", system.link_bytes_sent, "Sent to other peers.");
  out.add("link_bytes_received_total", system.link_bytes_received, "Received from other peers.");
  out.add("config_reloads_total", system.config.reloads, "Reloads that changed a setting.");
  out.add("config_reload_failed", system.config.error.empty() ? 0 : 1,
          "1 while the configuration is invalid and the old settings are in effect.");
  out.add_keys("config_restart_needed", system.config.restart_needed,
               "1 for each changed key that takes effect at the next restart.");
}

void add_peers(Exposition& out, const std::vector<PeerStatus>& peers) {
  const auto unless_unknown = [](const PeerStatus& peer, std::uint64_t value) {
    return peer.lag_unknown ? std::nullopt : std::optional(value);
  };
  out.add_each(peers, "peer_linked", "1 while there is a link with this peer.",
               [](const PeerStatus& peer) { return peer.state == "linked" ? 1 : 0; });
  out.add_each(peers, "peer_alive", "1 while anybody hears from this peer.",
               [](const PeerStatus& peer) { return peer.member == "alive" ? 1 : 0; });
  out.add_each(peers, "peer_lag_rows", "Changes that this peer has not acknowledged.",
               [=](const PeerStatus& peer) { return unless_unknown(peer, peer.lag); });
  out.add_each(peers, "peer_lag_seconds", "For how long this peer has lacked a change.",
               [=](const PeerStatus& peer) {
                 return unless_unknown(peer, static_cast<std::uint64_t>(peer.lag_age.count()));
               });
  out.add_each(peers, "peer_skipped_messages",
               "Messages of this peer that only a later version knows.",
               [](const PeerStatus& peer) { return peer.skipped; });
  out.add_each(peers, "peer_lies", "Times that this peer broke the protocol's rules.",
               [](const PeerStatus& peer) { return peer.lies; });
}

// Of Counters.
std::string help_of(std::string_view counter) {
  static const std::map<std::string_view, std::string> kHelp{
      {"admin_refused", "Requests at the admin address without a known token."},
      {"changes", "Changes made here."},
      {"compared_differed", "Comparisons with another peer that found a difference."},
      {"compared_octets", "Octets that comparisons with other peers took."},
      {"compared_same", "Comparisons with another peer that found none."},
      {"http_requests", "HTTP requests."},
      {"peer_warnings", "Times that a peer did what it should not."},
      {"records_purged", "Records that were forgotten for their age."},
      {"replies_before_every_peer_had_the_change", "Answers after which a change was still local."},
      {"roster_refused", "Entries about members, joiners, and words of peers that were refused."},
      {"slack_calls", "Calls of Slack's Web API."},
      {"slack_calls_rate_limited", "Calls that Slack refused for their rate."},
      {"slack_calls_refused", "Calls that Slack refused for another reason."},
      {"slack_calls_unanswered", "Calls that Slack did not answer."},
      {"slack_commands", "Slash commands."},
      {"slack_events", "Events from Slack."},
      {"slack_forged", "Requests that were not signed with this app's secret."},
      {"slack_presses", "Presses of buttons on boards."},
      {"slack_rejected", "Requests at Slack's address that were refused."},
      {"slack_retries", "Requests that Slack sent again."},
      {"slack_untimely", "Requests whose stamp was minutes away from this machine's clock."},
      {"states_united", "Documents that differed under equal vectors, and were united."},
      {"timeline_events", "Entries written to timelines."}};
  const auto found = kHelp.find(counter);
  return found == kHelp.end() ? "" : found->second;
}

}  // namespace

std::string to_prometheus(const Status& status) {
  Exposition out;
  out.add("ready", status.not_ready.empty() ? 1 : 0, "1 while /readyz answers 200.");
  out.add("draining", status.member_state == "draining" ? 1 : 0,
          "1 while an operator drains this peer.");
  out.add("complete", status.complete ? 1 : 0, "1 while there is a link with every other peer.");
  out.add("read_only", status.read_only ? 1 : 0, "1 while the store takes no changes.");
  out.add("catching_up", status.catching_up.empty() ? 0 : 1,
          "1 while the store is being filled from other peers.");
  if (status.clock_ahead) {
    out.add_text("clock_ahead_seconds", in_seconds(*status.clock_ahead),
                 "How far this machine's clock is ahead of Slack's.");
  }
  add_store(out, status);
  add_retention(out, status.retention);
  out.add("boards_waiting", status.boards.waiting, "Channels whose board is not up to date.");
  out.add("boards_refused", status.boards.refused.size(), "Channels that Slack refuses.");
  if (status.system) add_system(out, *status.system);
  add_peers(out, status.peers);
  for (const auto& [name, value] : status.counters) {
    const auto help = status.counter_help.find(name);
    out.add(name + "_total", value,
            help == status.counter_help.end() ? help_of(name) : help->second);
  }
  return out.take() + (status.system ? status.system->metrics : "");
}

}  // namespace node
