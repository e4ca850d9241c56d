#include "simulation/report/diagram_page.h"

#include <map>
#include <nlohmann/json.hpp>
#include <span>
#include <string_view>

#include "node/web/embedded.h"
#include "simulation/plan/paging.h"
#include "simulation/report/divergence.h"
#include "simulation/report/report.h"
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

std::string_view group_of(FaultKind kind) {
  if (kind <= FaultKind::kSwizzle) return "cut";
  if (kind <= FaultKind::kReplay || is_about_slack(kind)) return "link";
  if (kind == FaultKind::kPause) return "pause";
  if (kind <= FaultKind::kClone) return "crash";
  if (kind <= FaultKind::kLyingDisk) return "disk";
  return kind == FaultKind::kBroken ? "broken" : "clock";
}

json faults_of(const Plan& plan) {
  json rows = json::array();
  for (const Fault& fault : plan.faults) {
    rows.push_back({fault.at.count(), fault.lasts.count(), group_of(fault.kind), fault.nodes,
                    description_of(fault)});
  }
  for (const PagingStep& step : plan.paging) {
    if (!is_provider_fault(step.action)) continue;
    rows.push_back({step.at.count(), step.lasts.count(), "link", step.peers, description_of(step)});
  }
  return rows;
}

json commands_of(const Plan& plan) {
  json rows = json::array();
  for (const Command& command : plan.commands) {
    rows.push_back({command.at.count(), command.attempts.front().node, description_of(command)});
  }
  for (const PagingStep& step : plan.paging) {
    if (is_provider_fault(step.action)) continue;
    rows.push_back({step.at.count(), step.peers.front(), description_of(step)});
  }
  return rows;
}

json events_of(const Diagram& diagram, Names& names) {
  json rows = json::array();
  for (const DiagramEvent& event : diagram.events()) {
    rows.push_back({event.at.count(), event.node, names.of(event.what), event.text});
  }
  return rows;
}

json messages_of(const Diagram& diagram) {
  json rows = json::array();
  for (const DiagramMessage& message : diagram.messages()) {
    rows.push_back(
        {message.from, message.to, message.sent.count(), message.arrived.count(), message.bytes});
  }
  return rows;
}

json changes_of(const Diagram& diagram, Names& names) {
  json rows = json::array();
  for (const DiagramChange& change : diagram.changes()) {
    rows.push_back({change.at.count(), change.node, names.of(change.field), change.before,
                    change.after, change.after_restart ? 1 : 0});
  }
  return rows;
}

// Omits samples that equal the previous one. Clock skew is in milliseconds.
json samples_of(const Diagram& diagram) {
  json rows = json::array();
  json last;
  for (const DiagramSample& sample : diagram.samples()) {
    json skew = json::array();
    for (const std::int64_t micros : sample.skew_us) skew.push_back(micros / kMicrosPerMilli);
    json row{sample.digests, std::move(skew)};
    if (row == last) continue;
    rows.push_back({sample.at.count(), row[0], row[1]});
    last = std::move(row);
  }
  return rows;
}

json divergence_of(const Diagram& diagram) {
  const auto found = first_divergence(diagram);
  if (!found) return nullptr;
  return {{"why", found->why},
          {"at", found->at.count()},
          {"field", found->field},
          {"left", found->left},
          {"left_value", found->left_value},
          {"right", found->right},
          {"right_value", found->right_value}};
}

// simulation/report/page/run.js decodes this.
json data_of(const Diagram& diagram, const Plan& plan, const Report& report) {
  Names whats, fields;
  json data{{"seed", std::to_string(report.seed)},  // May exceed JavaScript's exact integers.
            {"nodes", report.nodes},
            {"end", report.length.count()},
            {"healed", plan.options.length.count()},
            {"options", to_text(plan.options)},
            {"counts", {report.commands, report.faults, report.acknowledged}},
            {"converged_after", report.converged_after.count()},
            {"failure", nullptr},
            {"left_out",
             {diagram.events_left_out(), diagram.messages_left_out(), diagram.changes_left_out()}}};
  if (report.failure) {
    const Failure& failure = *report.failure;
    data["failure"] = {{"at", failure.at.count()},
                       {"kind", name_of(failure.kind)},
                       {"property", info_of(failure.check).property},
                       {"detail", failure.detail}};
  }
  data["alerts"] = to_json(report.alerts);
  data["alert_summary"] = summary_of(report.alerts);
  data["faults"] = faults_of(plan);
  data["commands"] = commands_of(plan);
  data["events"] = events_of(diagram, whats);
  data["messages"] = messages_of(diagram);
  data["changes"] = changes_of(diagram, fields);
  data["samples"] = samples_of(diagram);
  data["divergence"] = report.failure ? divergence_of(diagram) : nullptr;
  data["whats"] = whats.list();
  data["fields"] = fields.list();
  return data;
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

std::string page_of(const Diagram& diagram, const Plan& plan, const Report& report) {
  WebFiles files;
  files.add("node/console", node::console_files());
  files.add("simulation/report/page", node::report_files());
  std::string page = files.single_file("simulation/report/page/index.html");
  insert_after(page, R"(<script type="application/json" id="run">)",
               embedded(data_of(diagram, plan, report)));
  return page;
}

}  // namespace simulation
