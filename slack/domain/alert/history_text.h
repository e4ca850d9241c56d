// Puts the events of a history into words, and into the JSON that all outputs share.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "slack/base/markup/markup.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/alert/firings.h"
#include "slack/domain/incident/model/entry_names.h"

namespace slack::alerts {

// Names the subject of a step or a message, or the author of an answer. The result is markup.
[[nodiscard]] std::string party_text(std::string_view id);

// Returns the latest kStep that chose one of a person's ids. A first step gets its page's reason.
[[nodiscard]] std::optional<HistoryEvent> latest_step_for(const HistoryEvents& events,
                                                          const std::set<std::string>& ids);

class HistoryNarrator {
 public:
  // Leaves ids and keys as they are.
  HistoryNarrator();
  // The context must outlive the narrator. plain() gives times by the clock of `reader`.
  explicit HistoryNarrator(FeatureContext& context, ReaderClock reader = {});

  [[nodiscard]] std::string markup_of(const HistoryEvent& event) const;
  // "Ann did not answer for 5m. You were on call for Secondary (step 2 of Payments)." `verb` is
  // "are" or "were". The result is markup. REQUIRES a kStep.
  [[nodiscard]] std::string why_chosen(const HistoryEvent& step, std::string_view verb) const;
  // Shows mentions as bare names.
  [[nodiscard]] std::string plain(std::string_view markup) const;
  [[nodiscard]] nlohmann::json json_of(const std::string& alert, const HistoryEvent& event) const;
  // Returns the events of all firings, with repeats and flaps folded.
  [[nodiscard]] nlohmann::json json_of(const AlertHistory& history) const;

 private:
  NameOf name_of_;
  ReaderClock reader_;
  incident::EntryNames entries_;
};

// Returns {"id", "title", "service", "severity", "incident"}.
[[nodiscard]] nlohmann::json heading_json(const std::string& alert, const AlertHeading& heading);

}  // namespace slack::alerts
