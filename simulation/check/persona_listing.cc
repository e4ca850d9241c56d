#include "simulation/check/persona_listing.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/fake/picture.h"

namespace simulation {

std::string picture_of_label(const std::string& label) {
  return label.empty() ? "" : slack::fake::sample_picture(label + ';');
}

std::string label_of_picture(const std::string& bytes) {
  const std::size_t start = slack::fake::sample_picture("").size();
  return bytes.size() <= start ? bytes : bytes.substr(start, bytes.size() - start - 1);
}

std::optional<PersonaListing> parse_listing(std::string_view body, const PictureLabels& labels) {
  using slack::string_at;
  const auto parsed = slack::parse_json(body);
  if (!parsed || !parsed->contains("users")) return std::nullopt;
  PersonaListing listing;
  for (const nlohmann::json& entry : parsed->at("users")) {
    ListedUser& user = listing[string_at(entry, "user")];
    user.state = string_at(entry, "state");
    user.queue = string_at(entry, "queue");
    for (const auto& [emoji, pair] : entry.at("pairs").items()) {
      const std::string picture = string_at(pair, "picture");
      const auto label = labels.find(picture.substr(picture.find(':') + 1));
      user.pairs[emoji] = {
          {string_at(pair, "name"), label == labels.end() ? picture : label->second},
          string_at(pair, "picture_state")};
    }
  }
  return listing;
}

}  // namespace simulation
