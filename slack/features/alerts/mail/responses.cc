#include "slack/features/alerts/mail/responses.h"

#include <re2/re2.h>
#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/re2_view.h"

namespace slack::alerts {

std::optional<SelectedFolder> selected_folder(std::string_view response) {
  static const re2::RE2 kCount(R"((?im)^\* (\d+) EXISTS)");
  static const re2::RE2 kValidity(R"((?im)^\* OK \[UIDVALIDITY (\d+)\])");
  SelectedFolder folder;
  const bool is_whole = re2::RE2::PartialMatch(re2_view(response), kCount, &folder.count) &&
                        re2::RE2::PartialMatch(re2_view(response), kValidity, &folder.validity);
  return is_whole ? std::optional(folder) : std::nullopt;
}

std::optional<std::vector<std::uint32_t>> search_results(std::string_view response) {
  static const re2::RE2 kLine(R"((?im)^\* SEARCH([ \d]*)\r?\n)");
  static const re2::RE2 kNumber(R"( +(\d+))");
  re2::StringPiece lines = re2_view(response);
  std::optional<std::vector<std::uint32_t>> all;
  for (re2::StringPiece numbers; re2::RE2::FindAndConsume(&lines, kLine, &numbers);) {
    if (!all) all.emplace();
    for (std::uint32_t uid = 0; re2::RE2::Consume(&numbers, kNumber, &uid);) all->push_back(uid);
  }
  if (all) std::ranges::sort(*all);
  return all;
}

std::string personal_prefix(std::string_view response) {
  static const re2::RE2 kFirst(R"re((?m)^\* (?i:NAMESPACE) \(\("([\w ./~-]{0,200})")re");
  std::string prefix;
  re2::RE2::PartialMatch(re2_view(response), kFirst, &prefix);
  return prefix;
}

bool lists_folder(std::string_view response) {
  static const re2::RE2 kLine(R"((?im)^\* LIST )");
  return re2::RE2::PartialMatch(re2_view(response), kLine);
}

bool lacks_capability(std::string_view response, std::string_view name) {
  static const re2::RE2 kLine(R"((?im)^\* CAPABILITY( [^\r\n]*))");
  std::string names;
  return re2::RE2::PartialMatch(re2_view(response), kLine, &names) &&
         !to_lower(names + ' ').contains(' ' + to_lower(name) + ' ');
}

}  // namespace slack::alerts
