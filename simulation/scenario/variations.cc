#include "simulation/scenario/variations.h"

#include <algorithm>
#include <set>
#include <utility>

#include "crdt/base/bytes.h"
#include "simulation/core/random_stream.h"

namespace simulation {
namespace {

namespace cli = node::cli;

void advance_situation(cli::Situation& situation, const cli::DemoLine& line) {
  if (auto next = situation.after(line)) situation = std::move(*next);
}

// The bits of `mask` select the members of one side. The last member is always on the other.
void add_split(const cli::Situation& situation, std::size_t before, std::uint64_t mask,
               std::vector<Variation>& all) {
  cli::PeerSet near;
  cli::PeerSet far;
  for (const int peer : situation.members()) {
    (mask % 2 == 1 ? near : far).insert(peer);
    mask /= 2;
  }
  const auto crosses = [&](int a) {
    return std::ranges::any_of(
        far, [&](int b) { return !situation.link(a, b).is_cut || !situation.link(b, a).is_cut; });
  };
  if (std::ranges::any_of(near, crosses))
    all.push_back({before, "cut " + cli::numbers_of(near) + " | " + cli::numbers_of(far)});
}

// Returns up to kVariationsMax different numbers below `count`.
std::set<std::uint64_t> sample_below(std::uint64_t count, RandomStream& random, bool& is_sample) {
  is_sample |= count > kVariationsMax;
  std::set<std::uint64_t> chosen;
  while (chosen.size() < std::min<std::uint64_t>(count, kVariationsMax))
    chosen.insert(random.below(count));
  return chosen;
}

// Whether the line is possible only if this peer, which is down, starts first.
bool needs_killed_peer(cli::Situation situation, const cli::DemoLine& line, int peer) {
  const auto is_full = [&](int other) { return situation.peer(other).is_disk_full; };
  if (situation.after(line))
    return cli::is_line<cli::AddPeerLine>(line) &&
           std::ranges::all_of(situation.running(), is_full);
  situation.peer(peer).condition = cli::PeerCondition::kUp;
  return situation.after(line).has_value();
}

std::string portable_line(const cli::ScenarioLine& line, bool may_fail, const std::string& folder) {
  std::string_view text = line.text;
  const char* prefix = cli::take_try(text) || may_fail ? "try " : "";
  const auto* apply = std::get_if<cli::ApplyLine>(&line.parsed);
  if (apply == nullptr || apply->is_inline()) return crdt::concat(prefix, text, "\n");
  return crdt::concat(prefix, apply->peer == 0 ? "" : std::to_string(apply->peer) + "> ", "apply ",
                      cli::find_settings_file(folder, apply->file), "\n");
}

}  // namespace

Variations variations_of(const cli::Scenario& scenario, std::uint64_t seed) {
  RandomStream random(seed, "variations");
  Variations result;
  std::vector<Variation> all;
  bool is_installed = false;  // The leading lines that describe the installation are over.
  cli::Situation situation;
  for (std::size_t at = 0; at < scenario.lines.size(); ++at) {
    const cli::DemoLine& line = scenario.lines[at].parsed;
    if (cli::is_line<cli::FinallyLine, cli::QuitLine>(line)) break;
    const bool is_step =
        !cli::is_head_line(line) &&
        !cli::is_line<cli::BlankLine, cli::ExpectLine, cli::SiteLine, cli::AsLine, cli::HelpLine>(
            line);
    is_installed |= is_step && !cli::is_line<cli::ApplyLine, cli::LatencyLine>(line);
    if (is_step && is_installed) {
      const std::uint64_t splits = (std::uint64_t{1} << (situation.members().size() - 1)) - 1;
      for (const std::uint64_t split : sample_below(splits, random, result.is_sample))
        add_split(situation, at, split + 1, all);
      for (const int peer : situation.running())
        all.push_back({at, "kill " + std::to_string(peer), peer});
    }
    advance_situation(situation, line);
  }
  for (const std::uint64_t index : sample_below(all.size(), random, result.is_sample))
    result.chosen.push_back(all[index]);
  return result;
}

std::string varied_text(const cli::Scenario& scenario, const Variation& variation,
                        const std::string& folder) {
  std::string text;
  cli::Situation situation;
  const auto add = [&](const std::string& line) {
    text.append(line).append("  # added by --explore\n");
    advance_situation(situation, cli::parse_demo_line(line, situation).value());
  };
  bool may_fail = false;
  int killed = 0;
  for (std::size_t at = 0; at < scenario.lines.size(); ++at) {
    const cli::ScenarioLine& line = scenario.lines[at];
    if (cli::is_line<cli::BlankLine>(line.parsed)) continue;
    if (at == variation.before) {
      add(variation.fault);
      may_fail = true;
      killed = variation.killed;
    }
    if (cli::is_line<cli::FinallyLine>(line.parsed)) may_fail = false;
    if (killed != 0 && situation.peer(killed).condition != cli::PeerCondition::kDown) killed = 0;
    if (killed != 0 && needs_killed_peer(situation, line.parsed, killed))
      add("start " + std::to_string(std::exchange(killed, 0)));
    text += portable_line(line, may_fail, folder);
    advance_situation(situation, line.parsed);
  }
  return text;
}

}  // namespace simulation
