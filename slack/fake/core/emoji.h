// A workspace's emoji, for emoji.list.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace slack::fake {

struct Emoji {
  // By name: a URL, or "alias:" and another name. These are the ones of Slack's example.
  std::map<std::string, std::string> custom = {
      {"bowtie", "https://slack.test/emoji/bowtie/46ec6f2bb0.png"},
      {"squirrel", "https://slack.test/emoji/squirrel/f35f40c0e0.png"},
      {"shipit", "alias:squirrel"}};
  std::vector<std::string> unicode = {"grinning", "palm_tree"};  // Slack lists all of them.

  [[nodiscard]] nlohmann::json list(bool include_categories) const;
};

}  // namespace slack::fake
