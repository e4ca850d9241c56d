// users.json and its fields: accepted input is canonical, and errors are safe to show.
#include "slack/workspace/persona/input/users_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/utf8.h"
#include "slack/workspace/persona/follow/picture_index.h"
#include "slack/workspace/persona/input/emoji.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(users_file) {
  namespace persona = slack::persona;
  if (const auto emoji = persona::parse_emoji(bytes)) {
    CHECK(emoji->find_first_of(" /%<>&`") == std::string::npos);
    CHECK(persona::parse_emoji(*emoji) == emoji);
  }
  if (const auto source = slack::parse_input(bytes, persona::read_follow_source);
      source && *source) {
    const auto again =
        slack::parse_input(nlohmann::json((*source)->url()).dump(), persona::read_follow_source);
    CHECK(!again || (*again)->bucket == (*source)->bucket);
  }
  for (const auto allowed : {persona::Sources::kWeb, persona::Sources::kFiles}) {
    const auto file = persona::parse_users_file(bytes, allowed);
    if (!file) {
      const std::string error = file.error().message;
      CHECK(!error.empty() && error.size() < 1'000 && slack::to_valid_utf8(error) == error);
      CHECK(std::none_of(error.begin(), error.end(), [](unsigned char c) { return c < ' '; }));
      continue;
    }
    nlohmann::json written = {{"team", file->team}, {"users", nlohmann::json::object()}};
    for (const auto& [id, entry] : file->users) written["users"][id] = persona::user_json(entry);
    CHECK(persona::parse_users_file(written.dump(), allowed) == file);
    persona::PictureIndex index({"bucket", "folder/users.json"}, *file);
    while (index.next_read()) index.add({200});
    for (const auto& [id, entry] : file->users) {
      for (const auto& [emoji, pair] : entry) CHECK(index.locate(id, pair.picture).etag.empty());
    }
  }
}
