// Lists firings by service, person, words and time, the latest first.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>

#include "crdt/base/parse_integer.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/people/person_json.h"
#include "slack/features/history/query.h"

namespace slack::history {
namespace {

constexpr std::size_t kListedFiringsMax = 1000;
constexpr std::size_t kSearchedWordsMax = 10;

class FiringSearch final : public FiringQuery {
 public:
  using FiringQuery::FiringQuery;

  nlohmann::json answer() override {
    return {{"firings", std::move(firings_)}, {"next", std::move(next_)}};
  }

 private:
  crdt::Result<void> set(const std::string& name, const std::string& value) override {
    if (name == "person") {
      users::PeopleList people(context);
      if (value == "me" && caller.user.empty())
        return crdt::Error("person: a token is no person; name one");
      if (value != "me" && caller.guest)
        return crdt::Error("person: a guest can only ask for `me`");
      const auto found = people.find(value == "me" ? caller.user : value);
      if (!found) return crdt::Error("person: " + found.error().message);
      ids_ = people.ids_of(*found);
    } else if (name == "q") {
      std::istringstream text(casefold(escape(value)));
      for (std::string word; text >> word;) words_.push_back(word);
      if (words_.size() > kSearchedWordsMax) return crdt::Error("q: expected at most 10 words");
    } else if (name == "state") {
      state_ = to_lower(value);
      if (state_ != "all" && state_ != "ended" && state_ != "firing")
        return crdt::Error(R"(state: expected "ended", "firing" or "all")");
    } else if (name == "limit") {
      limit_ = crdt::parse_integer<std::size_t>(value).value_or(0);
      if (limit_ == 0 || limit_ > kListedFiringsMax)
        return crdt::Error("limit: expected a number from 1 to 1000");
    } else if (name == "after") {
      position = from_base64url(value);
      if (!position.starts_with('r') || position.size() > crdt::kAuthorBytesMax)
        return crdt::Error(R"(after: expected the "next" of a page)");
    }
    return {};
  }

  [[nodiscard]] bool selects(const FiringRow& row) const override {
    const auto is_theirs = [&](const PagedOne& one) {
      return ids_.contains(one.person) && is_in_period(one.at);
    };
    if (state_ == (row.ended ? "firing" : "ended") ||
        (!ids_.empty() && std::ranges::none_of(row.paged, is_theirs)))
      return false;
    if (words_.empty()) return true;
    const std::string text = casefold(crdt::concat(row.heading.title, " ", row.heading.service));
    return std::ranges::all_of(words_,
                               [&](const std::string& word) { return text.contains(word); });
  }

  bool add(FiringRow row) override {
    if (firings_.size() == limit_) {
      next_ = to_base64url(last_);
      return false;
    }
    last_ = position;
    std::set<std::string> people;
    nlohmann::json paged = nlohmann::json::array();
    for (const PagedOne& one : row.paged) {
      if (people.insert(one.person).second) paged.push_back(users::person_json(one.person, names_));
    }
    firings_.push_back(
        {{"alert", alerts::heading_json(row.alert, row.heading)},
         {"started_at", timestamp_text(row.started)},
         {"ended_at", row.ended ? nlohmann::json(timestamp_text(*row.ended)) : nlohmann::json()},
         {"paged", std::move(paged)},
         {"page", row.paged.empty() ? nlohmann::json()
                                    : nlohmann::json(std::to_string(row.paged.front().id))},
         {"acknowledged_by", users::person_json(row.acknowledged_by, names_)}});
    return true;
  }

  std::set<std::string> ids_;
  std::vector<std::string> words_;
  std::string state_;
  std::size_t limit_ = 50;
  users::NameCache names_{context};
  nlohmann::json firings_ = nlohmann::json::array();
  std::string last_;  // The position of the last of them.
  nlohmann::json next_;
};

}  // namespace

std::unique_ptr<FiringQuery> make_search(FeatureContext& context, const Caller& caller) {
  return std::make_unique<FiringSearch>(context, caller);
}

}  // namespace slack::history
