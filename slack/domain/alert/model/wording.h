// Turns alerts into titles and timeline texts. Results are markup of bounded length, in which the
// alert's text cannot become a mention.
#pragma once

#include <span>
#include <string>

#include "slack/domain/alert/model/alert.h"

namespace slack::alerts {

using AlertList = std::span<const Alert* const>;

// "HighErrorRate (checkout): Checkout fails". REQUIRES at least one alert.
[[nodiscard]] std::string group_title(const Labels& group_labels, AlertList alerts);

// One line: "HighErrorRate on web-1:8080".
[[nodiscard]] std::string alert_name(const Alert& alert);
// The name, then one line each for the summary, the description, the error, the values, the start,
// the labels, the links and the name of the sender's `token`.
[[nodiscard]] std::string alert_text(const Alert& alert, std::string_view token = {});

// The values of the labels that say where, other than those in the alert's name. Plain text.
[[nodiscard]] std::string alert_place(const Alert& alert);

// Like alert_text(), for a page: without the start and the token, and with the place. It has the
// labels only if nothing else describes the alert.
[[nodiscard]] std::string page_text_of(const Alert& alert);

}  // namespace slack::alerts
