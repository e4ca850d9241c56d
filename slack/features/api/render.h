// Incidents as the API's JSON. docs/openapi.yaml describes it. All text is plain.
#pragma once

#include <nlohmann/json.hpp>

#include "slack/base/markup/markup.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/model/ticket.h"
#include "slack/features/api/call.h"

namespace slack::api {

class Renderer {
 public:
  // The arguments must outlive the renderer.
  Renderer(FeatureContext& context, const Settings& settings)
      : context_(context), settings_(settings), names_(context) {}

  [[nodiscard]] nlohmann::json summary(std::string_view id, const IncidentSummary& summary);
  // Leaves out the tasks that were added after `at`.
  [[nodiscard]] nlohmann::json incident(const LoadedIncident& loaded,
                                        std::optional<crdt::WallTime> at = {});
  [[nodiscard]] nlohmann::json task(const crdt::Document& document, const Task& task);
  // Returns the present name of a service that may have been renamed.
  [[nodiscard]] std::string service(const std::string& name);
  // Returns null for an empty id.
  [[nodiscard]] nlohmann::json person(std::string_view id);
  // `joined` is the result of join_names().
  [[nodiscard]] nlohmann::json people(std::string_view joined);
  // Turns line feeds into spaces.
  [[nodiscard]] std::string line(std::string_view markup);
  // Keeps line feeds.
  [[nodiscard]] std::string text(std::string_view markup);
  // For Muster's own sentences, which nobody edits. See to_plain_reply().
  [[nodiscard]] std::string reply(std::string_view markup);
  // Reverses text() for an edit of `stored`, so that its remaining mentions and links are kept.
  [[nodiscard]] std::string edited_markup(std::string_view plain, std::string_view stored);

  // Valid as long as the renderer. Also names the incident's channel.
  [[nodiscard]] NameOf names_in(const IncidentSummary& summary);

 private:
  [[nodiscard]] nlohmann::json conflict(const crdt::Document& document, const Conflict& conflict);
  [[nodiscard]] nlohmann::json merge_items(const LoadedIncident& loaded);
  void add_routine(nlohmann::json& out, const crdt::Document& document);
  [[nodiscard]] nlohmann::json page(const Page& page);

  FeatureContext& context_;
  const Settings& settings_;
  users::NameCache names_;
};

// Returns null for nullptr.
[[nodiscard]] nlohmann::json ticket_json(const Ticket* ticket);
// Identifies one of a conflict's values.
[[nodiscard]] std::string choice_of(const crdt::Leaf& leaf);

}  // namespace slack::api
