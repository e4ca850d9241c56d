#include "node/demo/prompt/session.h"

#include <algorithm>
#include <cstdio>
#include <utility>
#include <variant>
#include <vector>

namespace node::cli {
DemoSession::DemoSession(LocalCluster& cluster, DemoSlack& slack, DemoPersonas& personas,
                         DemoControls& controls, std::ostream& out, bool colours, Pause pause)
    : chat_(route_to(cluster), slack, personas, out, colours, std::move(pause), true),
      cluster_(cluster),
      personas_(personas),
      controls_(controls) {}

crdt::Result<void> DemoSession::perform_one(const ControlLine auto& line) {
  const auto report = controls_.perform(line);
  if (!report) return report.error();
  chat_.answers().print_remark(*report);
  return {};
}

crdt::Result<void> DemoSession::perform(const DemoLine& line) {
  chat_.begin_line(line);
  const auto dispatch = [this](const auto& one) {
    if constexpr (requires { chat_.perform(one); }) {
      return chat_.perform(one);
    } else {
      return perform_one(one);
    }
  };
  return std::visit(dispatch, line);
}

crdt::Result<void> DemoSession::perform_one(const AlertLine& line) {
  const auto report = controls_.perform(line);
  if (!report) return report.error();
  chat_.answers().answer([&](const TextStyle&) { return *report; });
  return {};
}

crdt::Result<void> DemoSession::perform_one(const StatusLine&) {
  chat_.answers().watch([this](const TextStyle& style) { return draw_status(style); });
  return {};
}

std::string DemoSession::draw_peer(int peer, const TextStyle& style,
                                   const crdt::Result<PeerStatus>& status, bool equal) {
  const std::string head = paint(style, "1", name_of(peer)) + "  ";
  if (!cluster_[peer].running()) return head + paint(style, "31", "down");
  if (!status) return head + paint(style, "31", status.error().message);
  std::string links;
  for (const LinkStatus& link : status->peers) {
    const bool linked = link.state == "linked";
    links += "  " + link.name + " ";
    links += paint(style, linked ? "32" : "31", link.state);
    // Acknowledgements are delayed, so lag is hidden when all states are equal.
    if (linked && link.lag > 0 && !equal) links += ", " + std::to_string(link.lag) + " behind";
  }
  char counts[96];
  std::snprintf(counts, sizeof counts, "  log %-4llu documents %llu  state %.8s",
                static_cast<unsigned long long>(status->log_head),
                static_cast<unsigned long long>(status->documents), status->state_hash.c_str());
  return head + paint(style, "32", "up") + counts + links +
         (status->read_only ? paint(style, "31", "  READ ONLY") : "");
}

std::string DemoSession::draw_status(const TextStyle& style) {
  std::string out;
  std::vector<std::pair<int, std::string>> hashes;
  std::vector<crdt::Result<PeerStatus>> all;
  for (int peer = 1; peer <= cluster_.size(); ++peer) {
    all.push_back(cluster_[peer].status());
    if (all.back()) hashes.emplace_back(peer, all.back()->state_hash);
  }
  const bool equal = std::all_of(hashes.begin(), hashes.end(), [&](const auto& entry) {
    return entry.second == hashes.front().second;
  });
  for (int peer = 1; peer <= cluster_.size(); ++peer) {
    out += draw_peer(peer, style, all[static_cast<std::size_t>(peer - 1)], equal) + "\n";
  }
  std::string differ;
  int differing = 0;
  for (const auto& [peer, hash] : hashes) {
    if (hash == hashes.front().second) continue;
    differ += (differ.empty() ? "" : ", ") + name_of(peer);
    ++differing;
  }
  if (hashes.empty()) return out + "no peer is running";
  if (differ.empty()) return out + paint(style, "32", "all running peers are equal");
  differ += differing == 1 ? " differs from " : " differ from ";
  return out + paint(style, "33", differ + name_of(hashes.front().first));
}

crdt::Result<void> DemoSession::perform_one(const WaitLine&) {
  return cluster_.settle(chat_.pause());
}

crdt::Result<void> DemoSession::perform_one(const HelpLine&) {
  chat_.answers().print_plain(demo_help());
  return {};
}

crdt::Result<void> DemoSession::perform_one(const EmojiLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  const std::string before = personas_.draw_profile(user);
  if (auto set = personas_.set_status(line.peer, user, line.emoji); !set) return set;
  chat_.answers().print("before  " + before);
  chat_.answers().watch(
      [this, user](const TextStyle&) { return "after   " + personas_.draw_profile(user); });
  if (const std::string hint = personas_.hint(line.peer, user); !hint.empty())
    chat_.answers().print_remark(hint);
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ConnectLine& line) {
  const std::string user = line.user.value_or(chat_.user());
  if (auto connected = personas_.connect(line.peer, user); !connected) return connected;
  chat_.answers().print_remark(user + " followed the consent link and pressed Allow");
  return {};
}

}  // namespace node::cli
