#include "node/demo/language/scenario.h"

#include <sstream>

#include "crdt/base/bytes.h"
#include "crdt/base/duration.h"
#include "slack/base/json/json_file.h"
#include "slack/base/text/ascii.h"

namespace node::cli {
namespace {

crdt::Result<DemoLine> check_scenario_line(std::string_view text, Situation& situation,
                                           const SettingsReader& read_settings) {
  const bool may_fail = take_try(text);
  auto line = parse_demo_line(text, situation);
  if (!line && situation.may_lack_newest_peer) {
    auto again = parse_demo_line(text, {.peers = situation.peers - 1});
    if (again && is_line<AddPeerLine>(*again)) return again;
  }
  if (!line) return line;
  if (is_line<AddPeerLine>(*line)) situation.may_lack_newest_peer = may_fail;
  if (may_fail && (is_head_line(*line) || is_line<FinallyLine>(*line)))
    return crdt::Error("only a step can follow try");
  if (is_line<ExpectLine>(*line) && std::get<ExpectLine>(*line).wanted &&
      situation.section == Situation::Section::kHead)
    return crdt::Error("there is no answer to check yet");
  if (const auto* apply = std::get_if<ApplyLine>(&*line)) {
    const auto file = read_applied(*apply, read_settings);
    if (!file) return file.error();
    situation.cast = contain_settings(*file, situation.cast, "").cast;
  }
  auto next = situation.after(*line);
  if (!next && !may_fail) return next.error();
  if (!next && situation.section == Situation::Section::kHead) next = situation.after(WaitLine{});
  // Only a run shows whether a removal succeeds, so later lines may still name that peer.
  if (next && !(may_fail && is_line<RemovePeerLine>(*line))) situation = *next;
  return line;
}

}  // namespace

crdt::Error failure_at(int number, std::string_view text, const crdt::Error& error) {
  return crdt::Error(crdt::concat("line ", std::to_string(number), ": ", slack::trim(text),
                                  "\n  failed: ", error.message));
}

crdt::Result<Scenario> parse_scenario(std::string_view bytes, const SettingsReader& read_settings) {
  const auto decoded = slack::decode_text_file(bytes);
  if (!decoded) return decoded.error();
  Scenario scenario;
  Situation situation;
  std::chrono::milliseconds slept{0};
  std::istringstream in(*decoded);
  const char ending = !decoded->contains('\n') ? '\r' : '\n';
  for (std::string text; std::getline(in, text, ending);) {
    if (scenario.lines.size() == kScenarioLinesMax)
      return crdt::Error("a scenario has at most " + std::to_string(kScenarioLinesMax) + " lines");
    if (text.ends_with('\r')) text.pop_back();
    const int number = static_cast<int>(scenario.lines.size()) + 1;
    const auto line = check_scenario_line(text, situation, read_settings);
    if (!line) return failure_at(number, text, line.error());
    if (const auto* sleep = std::get_if<SleepLine>(&*line)) slept += sleep->time;
    if (slept > kScenarioLengthMax) {
      return failure_at(
          number, text,
          crdt::Error("a scenario lasts at most " + crdt::compact_duration(kScenarioLengthMax)));
    }
    if (is_head_line(*line)) scenario.start = situation;
    scenario.lines.push_back({number, text, *line});
    if (is_line<QuitLine>(*line)) break;
  }
  if (situation.section == Situation::Section::kHead)
    return crdt::Error("the scenario has no steps");
  scenario.machines = situation.peers;
  return scenario;
}

}  // namespace node::cli
