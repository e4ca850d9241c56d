#include "slack/domain/people/notice_choices.h"

#include <algorithm>

#include "slack/domain/people/people_list.h"

namespace slack::users {

// A person's id changes when their Slack account is linked.
bool wants_notice(FeatureContext& context, const std::string& user, std::string_view kind) {
  return std::ranges::none_of(PeopleList(context).ids_of(user), [&](const std::string& id) {
    const auto document = context.copy_of(notice_choices_key(id));
    return document && document->winner(kind) != nullptr;
  });
}

bool choose_notice(FeatureContext& context, const std::string& user, std::string_view kind,
                   bool is_wanted) {
  return std::ranges::all_of(PeopleList(context).ids_of(user), [&](const std::string& id) {
    return context.update(notice_choices_key(id), context.cluster_time(), [&](crdt::Edit& edit) {
      if (is_wanted != edit.document().at(kind).empty())
        is_wanted ? edit.remove(kind) : edit.write(kind, "");
    });
  });
}

}  // namespace slack::users
