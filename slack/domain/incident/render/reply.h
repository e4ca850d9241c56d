// A reply as data: lines of markup and offered actions. The API shows it as text, and Slack as
// Block Kit.
#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "slack/domain/incident/change/draft.h"

namespace slack::incident {

// A reply within these limits fits into one message wherever it is shown.
inline constexpr std::size_t kReplyCharsMax = 12'000;
inline constexpr std::size_t kReplyPartsMax = 50;  // The footer counts as a part.
inline constexpr std::size_t kReplyPartCharsMax = 3'000;
inline constexpr std::size_t kOffersPerPartMax = 12;
inline constexpr std::size_t kOfferCharsMax = 2'000;  // Of the encoded Press.

struct Reply {
  // Has either lines or offers.
  struct Part {
    std::string lines{};  // Separated by line feeds.
    std::vector<Offer> offers{};
    bool first_offer_is_primary = false;
  };

  std::string summary{};  // For a notification.
  std::vector<Part> parts{};
  std::string footer{};

  // Returns the markup of all lines and the footer.
  [[nodiscard]] std::string text() const;
};

[[nodiscard]] bool fits_into_reply(const Offer& offer);

// Returns the offers that run a command, as the API's `buttons`.
[[nodiscard]] nlohmann::json buttons_json(const std::vector<Offer>& offers);

// Stays within the limits whatever it is given.
class ReplyBuilder {
 public:
  // The first line also becomes the summary. Returns false, and adds nothing, if the reply is full.
  // Room always remains for a few calls of last_line(), offer() and footer().
  bool line(std::string text);
  // Adds a short line, also to a full reply.
  void last_line(std::string text);
  // Leaves out the offers that do not fit.
  void offer(const std::vector<Offer>& offers, bool first_is_primary = false);
  void footer(std::string text);

  void set_summary(std::string text) { reply_.summary = std::move(text); }
  [[nodiscard]] Reply finish() { return std::move(reply_); }

 private:
  void append(std::string text, std::size_t chars);

  Reply reply_;
  std::size_t part_chars_ = 0;
  std::size_t total_chars_ = 0;
};

}  // namespace slack::incident
