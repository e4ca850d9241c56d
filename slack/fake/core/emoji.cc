#include "slack/fake/core/emoji.h"

#include <nlohmann/json.hpp>

namespace slack::fake {

nlohmann::json Emoji::list(bool include_categories) const {
  nlohmann::json response = {{"ok", true}, {"emoji", custom}};
  if (include_categories)
    response["categories"].push_back({{"name", "Smileys & People"}, {"emoji_names", unicode}});
  return response;
}

}  // namespace slack::fake
