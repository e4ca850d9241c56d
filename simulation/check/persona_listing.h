// What GET /personas says about one user, and the pictures that a plan's labels stand for.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace simulation {

// A name and the label of a photo. An empty photo is Slack's default avatar, or a missing half.
using Look = std::array<std::string, 2>;
inline constexpr std::array<const char*, 2> kLookParts{"name", "photo"};

struct ListedPair {
  Look look;
  std::string picture_state{};
};

struct ListedUser {
  std::string state{};  // Empty if the user is not listed.
  std::map<std::string, ListedPair> pairs{};
  std::string queue{};

  [[nodiscard]] bool connected() const { return !state.empty() && state != "pending"; }
};

using PersonaListing = std::map<std::string, ListedUser>;  // By user.
using PictureLabels = std::map<std::string, std::string>;  // By hash.

// The two are inverses. Both map an empty string to itself. No picture contains another.
[[nodiscard]] std::string picture_of_label(const std::string& label);
[[nodiscard]] std::string label_of_picture(const std::string& bytes);

// Returns nothing if `body` is not a listing.
[[nodiscard]] std::optional<PersonaListing> parse_listing(std::string_view body,
                                                          const PictureLabels& labels);

}  // namespace simulation
