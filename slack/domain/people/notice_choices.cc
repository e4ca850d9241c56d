#include "slack/domain/people/notice_choices.h"

#include <algorithm>

#include "slack/domain/people/people_list.h"

namespace slack::users {
namespace {

// A kind is off if it has a leaf at its own name that is later than any at this path.
std::string wanted_notice_path(std::string_view kind) { return crdt::concat("wanted/", kind); }

bool is_notice_off(const crdt::Document& choices, std::string_view kind) {
  const crdt::Leaf* off = choices.winner(kind);
  if (off == nullptr) return false;
  const crdt::Leaf* on = choices.winner(wanted_notice_path(kind));
  return on == nullptr || on->timestamp < off->timestamp;
}

}  // namespace

// A person's id changes when their Slack account is linked.
bool wants_notice(FeatureContext& context, const std::string& user, std::string_view kind) {
  return std::ranges::none_of(PeopleList(context).ids_of(user), [&](const std::string& id) {
    const auto document = context.copy_of(notice_choices_key(id));
    return document && is_notice_off(*document, kind);
  });
}

bool choose_notice(FeatureContext& context, const std::string& user, std::string_view kind,
                   bool is_wanted) {
  return std::ranges::all_of(PeopleList(context).ids_of(user), [&](const std::string& id) {
    return context.update(notice_choices_key(id), context.cluster_time(), [&](crdt::Edit& edit) {
      const std::string wanted = wanted_notice_path(kind);
      edit.remove(is_wanted ? kind : wanted);
      edit.write(is_wanted ? wanted : kind, "");
    });
  });
}

}  // namespace slack::users
