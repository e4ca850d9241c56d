#include "slack/domain/oncall/admission.h"

#include "slack/base/text/form.h"
#include "slack/domain/oncall/setup.h"
#include "slack/domain/people/people.h"
#include "slack/domain/sites/addresses.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {
namespace {

crdt::Result<std::string> store_link(FeatureContext& context, const SignIn& sign_in,
                                     std::string_view host = {}) {
  if (const auto allowed = may_sign_in(context); !allowed) return allowed.error();
  const Credential link{subject_of(sign_in.caller), context.draw_secret()};
  const bool stored = context.update(link.key(), context.slack_time(), [&](crdt::Edit& edit) {
    add_sign_in(edit, SignInKind::kLink, link.secret, sign_in);
  });
  if (!stored) return crdt::Error("this peer could not store the sign-in; try again");
  return sites::working_console_url(context, host) + "/ui/#/link/" + link.text();
}

}  // namespace

crdt::Result<void> may_sign_in(FeatureContext& context) {
  if (!context.has_old_copy()) return {};
  return crdt::Error(
      "this peer has an old copy of its data, and signs nobody in; use another, or try later");
}

crdt::Result<Caller> admit_user(FeatureContext& context, const std::string& given) {
  using users::AccountStatus;
  const std::string user = users::PeopleList(context).id_of(given);
  const auto stored = context.copy_of(documents::kPerson.key(user));
  OnCallSetup setup(context);
  const bool deactivated = setup.is_deactivated(user);
  if (!stored || setup.incomplete())
    return crdt::Error("this peer is repairing its data; try again");
  const users::Person best = users::account_in(users::read_person_entries(*stored));
  if (deactivated || best.account_status == AccountStatus::kDeactivated)
    return crdt::Error("this account is deactivated");
  const bool member = best.account_status == AccountStatus::kUnknown
                          ? setup.lists(user)
                          : best.account_status == AccountStatus::kMember && best.is_at_home();
  return Caller{Role::kResponder, setup.label(user), user, best.team, best.enterprise, !member};
}

Caller with_present_rights(OnCallSetup& setup, Caller caller) {
  if (caller.user.empty()) return caller;
  caller.user = setup.people().id_of(caller.user);
  const users::Profile& profile = setup.people().profile(caller.user);
  if (!profile.name.empty()) caller.name = profile.name;
  if (profile.is_operator && !caller.is_from_page) caller.role = Role::kOperator;
  caller.guest &= !profile.is_operator;
  return caller;
}

crdt::Result<std::string> create_sign_in_link(FeatureContext& context, const Caller& caller,
                                              std::string_view next, crdt::WallTime issued,
                                              std::string_view host) {
  auto url = store_link(context, {caller, issued, context.slack_time() + kLinkLifetime}, host);
  if (url && !next.empty()) *url += '?' + form_encode("next", next);
  return url;
}

crdt::Result<std::string> create_link_to_pass_on(FeatureContext& context, const Caller& caller) {
  const crdt::WallTime now = context.slack_time();
  return store_link(
      context,
      {.caller = caller, .created = now, .expires = now + kLinkLifetime, .needs_press = true});
}

crdt::Result<std::string> create_link_for_sign_on(FeatureContext& context, const Caller& caller,
                                                  std::string_view host) {
  const crdt::WallTime now = context.slack_time();
  return store_link(
      context,
      {.caller = caller, .created = now, .expires = now + kLinkLifetime, .is_renewable = false},
      host);
}

}  // namespace slack::oncall
