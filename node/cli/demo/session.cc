#include "node/cli/demo/session.h"

#include <algorithm>
#include <cstdio>

#include "node/cli/common/blocks_text.h"
#include "node/cli/demo/people.h"
#include "node/os/clock.h"

namespace node::cli {
namespace {

constexpr std::chrono::milliseconds kPollEvery{20};

// Every line behind a bar, as a message of Slack's stands beside its author.
std::string framed(std::string_view text, const TextStyle& style) {
  const std::string bar = "   " + paint(style, "35", "│") + " ";
  std::string out;
  for (;;) {
    const std::size_t end = text.find('\n');
    out.append(bar).append(text.substr(0, end)).append("\n");
    if (end == std::string_view::npos) return out;
    text.remove_prefix(end + 1);
  }
}

}  // namespace

DemoSession::DemoSession(DemoCluster& cluster, DemoSlack& slack, DemoPersonas& personas,
                         DemoControls& controls, std::ostream& out, bool colours,
                         DemoCluster::Pause pause)
    : cluster_(cluster),
      slack_(slack),
      personas_(personas),
      controls_(controls),
      chat_(cluster, slack, [this](const HttpAnswer& answer) { print_answer(answer); }),
      out_(out),
      style_{colours, demo_names()},
      plain_{false, demo_names()},
      pause_(std::move(pause)) {
  style_.names[slack::fake::kBotUserId] = plain_.names[slack::fake::kBotUserId] = "Muster";
}

crdt::Result<void> DemoSession::perform_one(const ControlLine auto& line) {
  const auto report = controls_.perform(line);
  if (!report) return report.error();
  say(*report);
  return {};
}

crdt::Result<void> DemoSession::perform(const DemoLine& line) {
  const bool keeps =
      std::holds_alternative<ExpectLine>(line) || std::holds_alternative<NothingLine>(line);
  if (!keeps) watched_ = nullptr;
  return std::visit([this](const auto& one) { return perform_one(one); }, line);
}

std::string DemoSession::prompt() const { return user_ + " #" + channel_ + ": "; }

void DemoSession::print(std::string_view answer) { out_ << framed(answer, style_) << std::flush; }

void DemoSession::watch(View view) {
  watched_ = std::move(view);
  last_answer_ = watched_(plain_);
  print(watched_(style_));
}

void DemoSession::say(std::string_view text) {
  out_ << "   " << paint(style_, "2", text) << "\n" << std::flush;
}

void DemoSession::print_answer(const HttpAnswer& answer) {
  last_answer_.clear();
  if (answer.status == 200 && answer.body.empty()) return;
  last_answer_ = draw_body(answer.body, plain_);
  print(draw_body(answer.body, style_));
}

crdt::Result<void> DemoSession::perform_one(const AgainLine& line) {
  return chat_.again(line.peer);
}

crdt::Result<void> DemoSession::perform_one(const AlertLine& line) {
  const auto report = controls_.perform(line);
  if (!report) return report.error();
  last_answer_ = *report;
  print(*report);
  return {};
}

crdt::Result<void> DemoSession::perform_one(const StatusLine&) {
  watch([this](const TextStyle& style) { return draw_status(style); });
  return {};
}

std::string DemoSession::draw_peer(int peer, const TextStyle& style,
                                   const crdt::Result<PeerStatus>& status, bool equal) {
  const std::string head = paint(style, "1", name_of(peer)) + "  ";
  if (!cluster_.running(peer)) return head + paint(style, "31", "down");
  if (!status) return head + paint(style, "31", status.error().message);
  std::string links;
  for (const LinkStatus& link : status->peers) {
    const bool linked = link.state == "linked";
    links += "  " + link.name + " ";
    links += paint(style, linked ? "32" : "31", link.state);
    // A peer says a little later what it has: where all hold the same, nobody is behind.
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
    all.push_back(cluster_.status(peer));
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
  if (hashes.empty()) return out + "no peer is up";
  if (differ.empty()) return out + paint(style, "32", "all that are up are equal");
  differ += differing == 1 ? " differs from " : " differ from ";
  return out + paint(style, "33", differ + name_of(hashes.front().first));
}

crdt::Result<void> DemoSession::perform_one(const WaitLine&) { return cluster_.settle(pause_); }

crdt::Result<void> DemoSession::perform_one(const HelpLine&) {
  out_ << demo_help() << "\n" << std::flush;
  return {};
}

crdt::Result<void> DemoSession::perform_one(const QuitLine&) {
  quit_ = true;
  return {};
}

crdt::Result<void> DemoSession::perform_one(const SleepLine& line) {
  if (pause_(line.time)) return {};
  return crdt::Error("interrupted");
}

crdt::Result<void> DemoSession::perform_one(const AsLine& line) {
  user_ = line.user;
  say(user_ + " (" + user_id_of(user_) + ") types now");
  return {};
}

crdt::Result<void> DemoSession::perform_one(const ExpectLine& line) {
  const auto holds = [&] {
    return (last_answer_.find(line.text) != std::string::npos) == line.wanted;
  };
  const std::string seen = last_answer_;
  const auto deadline = read_clock().steady + kBoardWithin;
  while (watched_ && !holds() && read_clock().steady < deadline) {
    if (!pause_(kPollEvery)) return crdt::Error("interrupted");
    last_answer_ = watched_(plain_);
  }
  if (last_answer_ != seen) print(watched_(style_));
  if (holds()) return {};
  if (last_answer_.empty()) return crdt::Error("there is no answer yet to look at");
  return crdt::Error("the last answer " + std::string(line.wanted ? "lacks" : "holds") + " \"" +
                     line.text + "\"; it is:\n" + last_answer_);
}

}  // namespace node::cli
