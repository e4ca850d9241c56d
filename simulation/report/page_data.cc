#include "simulation/report/page_data.h"

#include <map>
#include <nlohmann/json.hpp>
#include <span>
#include <string_view>

#include "node/web/embedded.h"
#include "simulation/report/partition_data.h"
#include "simulation/report/people_data.h"
#include "simulation/report/single_file.h"

namespace node {

// Defined by simulation/report/page/files.cmake.
std::span<const EmbeddedFile> report_files();

}  // namespace node

namespace simulation {
namespace {

using nlohmann::json;

constexpr std::int64_t kMicrosPerMilli = 1'000;

// A table of repeated names, which rows refer to by index.
class Names {
 public:
  std::size_t of(const std::string& name) {
    const auto [found, fresh] = index_.emplace(name, index_.size());
    if (fresh) list_.push_back(name);
    return found->second;
  }
  [[nodiscard]] const json& list() const { return list_; }

 private:
  std::map<std::string, std::size_t> index_;
  json list_ = json::array();
};

json events_of(const Diagram& diagram, const PageStyle& style, Names& names) {
  json rows = json::array();
  for (const DiagramEvent& event : diagram.events()) {
    if (event.at < style.begin) continue;
    rows.push_back({style.micros(event.at), event.node, names.of(event.what), event.text});
  }
  return rows;
}

json messages_of(const Diagram& diagram, const PageStyle& style) {
  json rows = json::array();
  for (const DiagramMessage& message : diagram.messages()) {
    if (message.sent < style.begin) continue;
    const auto arrived = message.arrived == Diagram::kNever ? -1 : style.micros(message.arrived);
    rows.push_back({message.from, message.to, style.micros(message.sent), arrived, message.bytes});
  }
  return rows;
}

json changes_of(const Diagram& diagram, const PageStyle& style, Names& names) {
  json rows = json::array();
  for (const DiagramChange& change : diagram.changes()) {
    if (change.at < style.begin) continue;
    rows.push_back({style.micros(change.at), change.node, names.of(change.field), change.before,
                    change.after, change.after_restart ? 1 : 0});
  }
  return rows;
}

// Omits samples that equal the previous one. Clock skew is in milliseconds.
json samples_of(const Diagram& diagram, const PageStyle& style) {
  json rows = json::array();
  json last;
  for (const DiagramSample& sample : diagram.samples()) {
    json skew = json::array();
    for (const std::int64_t micros : sample.skew_us) skew.push_back(micros / kMicrosPerMilli);
    json row{sample.digests, std::move(skew)};
    if (row == last) continue;
    rows.push_back({style.micros(sample.at), row[0], row[1]});
    last = std::move(row);
  }
  return rows;
}

// Escapes '<', so that no string can close the script element that holds the JSON.
std::string embedded(const json& data) {
  const std::string text = data.dump(-1, ' ', false, json::error_handler_t::replace);
  std::string safe;
  safe.reserve(text.size());
  for (const char c : text) {
    if (c == '<') {
      safe += "\\u003c";
    } else {
      safe += c;
    }
  }
  return safe;
}

}  // namespace

json page_data(const Diagram& diagram, const PageStyle& style) {
  Names whats, fields;
  json data{{"noun", style.noun}, {"names", style.peers}, {"nodes", style.peers.size()}};
  for (const char* key : {"healed", "counts", "failure", "divergence", "steps"})
    data[key] = nullptr;
  for (const char* key : {"alerts", "faults", "commands"}) data[key] = json::array();
  for (const char* key : {"options", "alert_summary"}) data[key] = "";
  data["left_out"] = {diagram.events_left_out(), diagram.messages_left_out(),
                      diagram.changes_left_out()};
  data["commands_left_out"] = diagram.commands_left_out();
  data["partitions"] = partitions_data(diagram, style);
  data["partitions_left_out"] = diagram.partitions_left_out;
  data["boards"] = boards_data(diagram, style);
  data["boards_left_out"] = diagram.boards_left_out;
  data["events"] = events_of(diagram, style, whats);
  data["messages"] = messages_of(diagram, style);
  data["changes"] = changes_of(diagram, style, fields);
  data["samples"] = samples_of(diagram, style);
  data["whats"] = whats.list();
  data["fields"] = fields.list();
  return data;
}

std::string page_with(const json& data) {
  WebFiles files;
  files.add("node/console", node::console_files());
  files.add("simulation/report/page", node::report_files());
  std::string page = files.single_file("simulation/report/page/index.html");
  insert_after(page, R"(<script type="application/json" id="run">)", embedded(data));
  return page;
}

}  // namespace simulation
