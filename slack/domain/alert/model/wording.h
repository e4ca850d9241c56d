// Turns alerts into titles and timeline texts. Results are markup of bounded length, in which the
// alert's text cannot become a mention.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "slack/domain/alert/model/alert.h"

namespace slack::alerts {

using AlertList = std::span<const Alert* const>;

// The labels that usually say where something has failed.
inline constexpr std::string_view kTargetLabels[] = {"instance", "pod",     "node",
                                                     "host",     "service", "job"};

// Returns untrusted text as one line.
[[nodiscard]] std::string inert_line(std::string_view plain, std::size_t chars_max);

// "HighErrorRate (checkout): Checkout fails". REQUIRES at least one alert.
[[nodiscard]] std::string group_title(const Labels& group_labels, AlertList alerts);

// What a headline needs of an alert besides its labels.
struct Caption {
  std::string name{};     // See alert_name().
  std::string kind{};     // The name without the place: "HighErrorRate".
  std::string summary{};  // May be empty.
};

[[nodiscard]] Caption caption_of(const Alert& alert);

// One line: "HighErrorRate on web-1:8080". A pod that the sender's text mentions comes first.
[[nodiscard]] std::string alert_name(const Alert& alert);
// The name, then one line each for the summary, the description, the error, the values, the start,
// the labels, the links and the name of the sender's `token`.
[[nodiscard]] std::string alert_text(const Alert& alert, std::string_view token = {});

// The values of the labels that say where, other than those in the alert's name. Plain text.
[[nodiscard]] std::string alert_place(const Alert& alert);

// Returns the lines below the headline of a page, without those that it has. They have the place,
// and the labels only if nothing else describes the alert.
[[nodiscard]] std::string page_text_of(const Alert& alert, std::string_view headline);

}  // namespace slack::alerts
