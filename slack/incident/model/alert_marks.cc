#include "slack/incident/model/alert_marks.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/incident/model/field.h"

namespace slack::incident {
namespace {

constexpr std::string_view kAlertMarksPath = "i/alert";

std::string alert_mark_path(std::string_view name) {
  return std::string(kAlertMarksPath).append("/").append(name);
}

}  // namespace

AlertMarks read_alert_marks(const crdt::Document& document) {
  AlertMarks marks;
  crdt::for_each_below(document, kAlertMarksPath, [&](const auto&, auto leaves, auto name) {
    marks.emplace(name, std::ranges::count(leaves, kOn, &crdt::Leaf::value) > 0);
  });
  return marks;
}

void add_alert_mark(crdt::Edit& edit, std::string_view name) {
  const std::string path = alert_mark_path(name);
  if (edit.document().at(path).empty())
    edit.write_with_timestamp(path, "", crdt::kCreationTimestamp, edit.origin());
}

void mark_alerts_seen(crdt::Edit& edit) {
  for (const auto& [name, seen] : read_alert_marks(edit.document())) {
    if (!seen) edit.write(alert_mark_path(name), std::string(kOn));
  }
}

}  // namespace slack::incident
