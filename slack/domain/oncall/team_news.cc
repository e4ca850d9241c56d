#include "slack/domain/oncall/team_news.h"

#include <algorithm>

#include "slack/base/text/utf8.h"
#include "slack/domain/oncall/teams.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kTeamNewsMax = 100;
constexpr std::size_t kToldTeamsMax = 400;  // With the text, they fit into one value.
constexpr std::size_t kNewsBytesMax = 1500;

}  // namespace

std::vector<std::string> teams_to_tell(OnCallSetup& setup, const std::string& actor,
                                       const std::set<std::string>& teams) {
  std::vector<std::string> others;
  for (const std::string& team : teams) {
    const bool belongs = team.empty()
                             ? setup.people().profile(actor).is_operator
                             : Teams(setup).find(team).value_or(Team()).members.contains(actor);
    if (!belongs) others.push_back(team);
  }
  return others;
}

void write_news(crdt::Edit& edit, TeamNews news) {
  if (news.teams.empty()) return;
  news.teams.resize(std::min(news.teams.size(), kToldTeamsMax));
  news.text = to_valid_utf8(news.text.substr(0, kNewsBytesMax));
  std::multimap<crdt::WallTime, std::string> stored;
  for (const crdt::Leaf& leaf : edit.document().leaves())
    stored.emplace(unpack<TeamNews>(leaf.value).at, leaf.path);
  std::size_t left = stored.size();
  for (const auto& [at, path] : stored) {
    if (left-- >= kTeamNewsMax || at + kTeamNewsFor < news.at) edit.remove(path);
  }
  edit.write(to_string(crdt::request_id_of({pack(news)})), pack(news));
}

void store_news(FeatureContext& context, const TeamNews& news) {
  context.update(documents::kTeamNews.key(), news.at,
                 [&](crdt::Edit& edit) { write_news(edit, news); });
}

std::vector<TeamNews> read_news(users::SharedReader& reader) {
  std::vector<TeamNews> all;
  const crdt::Document document = reader.document(documents::kTeamNews.key());
  for (const crdt::Leaf& leaf : document.leaves()) {
    auto news = unpack<TeamNews>(leaf.value);
    if (reader.peer().now < news.at + kTeamNewsFor) all.push_back(std::move(news));
  }
  return all;
}

std::set<std::string> people_to_tell(OnCallSetup& setup, const TeamNews& news) {
  std::set<std::string> people;
  const auto takes_notices = [&](const std::string& user) {
    return !setup.contacts_for_page(user, true).empty();
  };
  for (const std::string& name : news.teams) {
    Team team = Teams(setup).find(name).value_or(Team());
    people.merge(std::ranges::any_of(team.managers, takes_notices) ? team.managers : team.members);
    if (name.empty()) people.insert_range(setup.people().operator_ids());
  }
  people.erase(news.by);
  return people;
}

}  // namespace slack::oncall
