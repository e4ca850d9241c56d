// Scenarios, and the files that they apply. An accepted one reads the same with CRLF, and no room
// keeps its own address.
#include "node/demo/language/scenario.h"

#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(scenario) {
  const std::size_t split = std::min(bytes.size(), bytes.find("\n---\n"));
  const auto file = slack::parse_edited_file(bytes.substr(split));
  const auto read = [&](const std::string&) -> const auto& { return file; };
  if (file) {
    const auto contained = node::cli::contain_settings(*file, {}, "http://phones");
    const nlohmann::json& rooms = slack::child(contained.file, "rooms");
    for (const auto& room : rooms) {
      if (rooms.is_object() && room.is_object())
        CHECK(slack::string_at(room, "mattermost").starts_with("http://phones/") &&
              !room.contains("teams"));
    }
  }
  const auto scenario = node::cli::parse_scenario(bytes.substr(0, split), read);
  if (!scenario) return;
  CHECK(scenario->start.peers <= scenario->machines &&
        scenario->machines <= node::cli::kScenarioPeersMax);
  std::string windows = "\xEF\xBB\xBF";
  for (const auto& line : scenario->lines) windows.append(line.text) += "\r\n";
  const auto again = node::cli::parse_scenario(windows, read).value();
  CHECK(std::ranges::equal(scenario->lines, again.lines, [](const auto& one, const auto& other) {
    return one.parsed.index() == other.parsed.index();
  }));
}
