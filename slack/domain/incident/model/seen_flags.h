// Records which alerts the people who closed an incident had before them, without using a clock.
//
// Each alert of an incident has a *seen flag* at the path i/alert/<name>. It is added with the
// lowest timestamp and an empty value. Closing the incident sets every flag that the closing peer
// has. A flag that is still empty in a closed incident was therefore added concurrently or later.
//
// Alerts beyond the limit on flags have a *mark* instead. It is a flag named m-<replica>-<counter>,
// which replaces that replica's previous one. Setting it stands for all marks up to that counter.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "crdt/document/edit.h"

namespace slack::incident {

// By name: whether the alert was there when the incident was closed.
using SeenFlags = std::map<std::string, bool, std::less<>>;

[[nodiscard]] bool has_had_alerts(const crdt::Document& document);
[[nodiscard]] SeenFlags read_seen_flags(const crdt::Document& document);

// Does nothing if the flag exists.
void add_seen_flag(crdt::Edit& edit, std::string_view name);

// Returns the new mark.
[[nodiscard]] std::string add_seen_mark(crdt::Edit& edit);
// Returns false for "".
[[nodiscard]] bool is_mark_seen(const SeenFlags& flags, std::string_view mark);

void set_seen_flag(crdt::Edit& edit, std::string_view name);
// Call in the edit in which a person resolves or withdraws an incident, or archives its channel.
void set_seen_flags(crdt::Edit& edit);

}  // namespace slack::incident
