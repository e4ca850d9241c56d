#include "slack/domain/people/removed_contacts.h"

#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/base/request_id.h"
#include "crdt/document/path.h"

namespace slack::users {
namespace {

constexpr std::string_view kContactVotesPath = "removed";
constexpr std::string_view kVotingListPath = "listed";

std::string hash_of_contacts(const ContactIds& ids) {
  std::string all;
  for (const std::string& id : ids) all += id;
  return to_string(crdt::request_id_of({all}));
}

void keep_contact_votes(crdt::Edit& edit, std::size_t count) {
  std::set<std::pair<crdt::LwwTimestamp, std::string>> by_age;
  crdt::for_each_below(edit.document(), kContactVotesPath, [&](const auto& path, auto, auto) {
    by_age.emplace(edit.document().winner(path)->timestamp, path);
  });
  while (by_age.size() > count) edit.remove(by_age.extract(by_age.begin()).value().second);
}

}  // namespace

void vote_on_contacts(crdt::Edit& edit, const ContactIds& before, const ContactIds& after) {
  keep_contact_votes(edit, kEarlierContactVotesKept);
  for (const std::string& id : after) {
    if (is_removed_contact(edit.document(), id))
      edit.remove(crdt::child_path(kContactVotesPath, id));
  }
  if (crdt::injected(crdt::Bug::kRemovedContactReturns)) return;
  for (const std::string& id : before) {
    if (!after.contains(id)) edit.write(crdt::child_path(kContactVotesPath, id), "");
  }
}

void vote_on_listed_contacts(crdt::Edit& edit, const ContactIds& before, const ContactIds& after) {
  vote_on_contacts(edit, before, after);
  edit.write(kVotingListPath, hash_of_contacts(after));
}

void erase_contact_votes(crdt::Edit& edit) {
  keep_contact_votes(edit, 0);
  if (!edit.document().at(kVotingListPath).empty()) edit.remove(kVotingListPath);
}

bool is_removed_contact(const crdt::Document& person, const std::string& id) {
  return !person.at(crdt::child_path(kContactVotesPath, id)).empty();
}

bool is_removed_after(const crdt::Document& person, const std::string& id,
                      crdt::LwwTimestamp time) {
  const crdt::Leaf* vote = person.winner(crdt::child_path(kContactVotesPath, id));
  return vote != nullptr && vote->timestamp > time;
}

// Concurrent lists are merged into one that has neither hash.
bool heeds_contact_votes(const crdt::Document& person, const ContactIds& listed) {
  const crdt::Leaf* latest = person.winner(kVotingListPath);
  return latest != nullptr &&
         (person.at(kVotingListPath).size() > 1 || latest->value == hash_of_contacts(listed));
}

}  // namespace slack::users
