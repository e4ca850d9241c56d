// Says what is wrong with the alerts of one page. Every provider, Slack and the console show these
// words. Results are markup of bounded length.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/alert/model/wording.h"

namespace slack::alerts {

inline constexpr std::size_t kNamesakesMax = 100;  // Each is compared for each message.

// Both must outlive it.
struct CaptionedAlert {
  const Caption* caption = nullptr;
  const Labels* labels = nullptr;
};

struct Headline {
  std::string text;  // "Rack 4 has lost power (20 alerts)".
  // For each alert. Those of one kind are named by the labels in which they differ.
  std::vector<std::string> names{};
  std::string list{};  // Names the first few. Empty if `text` names all.
};

// `total` also counts the alerts of the page that no longer ring. The names also tell the alerts
// from their `namesakes`, which fire outside the page. REQUIRES at least one alert.
[[nodiscard]] Headline headline_of(std::span<const CaptionedAlert> alerts, std::size_t total,
                                   std::span<const CaptionedAlert> namesakes = {});

// "a, b and 3 more".
[[nodiscard]] std::string first_names(const std::vector<std::string>& names, std::size_t count);

// "SEV2 Checkout: <what>". The severity's label and the service's name are plain, and may be empty.
[[nodiscard]] std::string page_title(std::string_view severity, std::string_view service,
                                     std::string_view what);

}  // namespace slack::alerts
