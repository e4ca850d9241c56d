// Records which alerts the people who closed an incident had before them, without using a clock.
//
// Each alert of an incident has a *mark* at the path i/alert/<name>. It is added with the lowest
// timestamp and an empty value. Closing the incident sets every mark that the closing peer has. A
// mark that is still empty in a closed incident was therefore added concurrently or later.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "crdt/document/edit.h"

namespace slack::incident {

// By name: whether the alert was there when the incident was closed.
using AlertMarks = std::map<std::string, bool, std::less<>>;

[[nodiscard]] AlertMarks read_alert_marks(const crdt::Document& document);

// Does nothing if the mark exists.
void add_alert_mark(crdt::Edit& edit, std::string_view name);

// Call in the edit that resolves or withdraws an incident, or that archives its channel.
void mark_alerts_seen(crdt::Edit& edit);

}  // namespace slack::incident
