// The API's corrections to an incident's record.
#pragma once

#include <functional>

#include "slack/domain/incident/change/draft.h"
#include "slack/features/api/inputs.h"

namespace slack::api {

// Reads the key times and the mark in the body of a PATCH. Returns what writes them.
[[nodiscard]] std::function<void(Draft&)> read_corrections(const Inputs& in);

[[nodiscard]] RouteResponse patch_note(const ApiRequest& call);
[[nodiscard]] RouteResponse delete_note(const ApiRequest& call);

}  // namespace slack::api
