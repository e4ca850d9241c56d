#include "slack/workspace/persona/work/photo_saver.h"

#include "slack/workspace/feature/slack_services.h"

namespace slack::persona {
namespace {

constexpr int kDownloadAttemptsMax = 12;  // About seven minutes.

}  // namespace

void PhotoSaver::advance(const PersonaTurn& turn) {
  if (!turn.plan.save_photo) return;
  const Account& account = turn.account;
  Attempts& attempts = attempts_[account];
  if (!bench_.agenda.may_try(account, attempts) ||
      !bench_.agenda.enter(account, kDownloadLane, turn.since))
    return;
  attempts.running = true;
  bench_.agenda.occupy(account, kDownloadLane);
  const ProfileState& state = turn.plan.state;
  bench_.context.slack().convert_picture(
      account.installation, {PictureOrigin::kAvatar, state.halves[kPhoto].own_url},
      [=, this](const PictureOutcome& outcome) { downloaded(account, state, outcome); });
}

void PhotoSaver::downloaded(const Account& account, const ProfileState& state,
                            const PictureOutcome& outcome) {
  bench_.agenda.vacate(account, kDownloadLane);
  bench_.agenda.wake(account, kStatusLane);
  // The attempt counts as failed until its result is stored.
  if (attempts_[account].fail(bench_.now()) < kDownloadAttemptsMax && outcome.temporary) return;
  const HalfState& photo = state.halves[kPhoto];
  bool stored = false;
  if (outcome.error.empty()) {
    const std::string& fingerprint = outcome.picture.fingerprint;
    const auto expected = bench_.store.picture(photo.own_expected);
    stored = bench_.store.add_picture(account, outcome.picture, [&](User& user, const auto& hash) {
      user.history.copies[photo.own] = {hash, fingerprint,
                                        expected && looks_same(expected->fingerprint, fingerprint)};
    });
  } else {
    bench_.context.warn("cannot save the photo of " + account.name() + ": " + outcome.error);
    stored = bench_.store.update(account, [&](User& user) {
      user.history.failed_copies[photo.own] = {.error = outcome.error,
                                               .emoji_since = state.emoji_since};
    });
  }
  if (stored) attempts_.erase(account);
}

}  // namespace slack::persona
