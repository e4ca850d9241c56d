#include "gossip/cluster/bulletin_board.h"

#include <algorithm>

#include "crdt/base/check.h"

namespace gossip {
namespace {

BulletinStep bulletin_offer(const Bulletin& bulletin) {
  return {BulletinStep::Kind::kOffer, {bulletin.author, bulletin.version}};
}

}  // namespace

const Bulletin* BulletinBoard::find(MemberId author) const {
  const auto found = held_.find(author);
  return found == held_.end() ? nullptr : &found->second;
}

std::uint64_t BulletinBoard::version_of(MemberId author) const {
  const Bulletin* held = find(author);
  return held == nullptr ? 0 : held->version;
}

void BulletinBoard::hold(Bulletin bulletin) {
  for (auto& [id, link] : links_) {
    if (link.hello) link.send(bulletin_offer(bulletin));
  }
  Bulletin& held = held_[bulletin.author];
  held = std::move(bulletin);
}

void BulletinBoard::publish(std::uint64_t version_min, crdt::Bytes body) {
  CHECK(body.size() <= Bulletin::kBytesMax);
  hold({self_, std::max(version_min, version_of(self_) + 1), std::move(body)});
}

void BulletinBoard::accept(Bulletin bulletin) {
  const MemberId author = bulletin.author;
  if (bulletin.version <= version_of(author) || peers_.find(author) == nullptr) return;
  changed_.insert(author);
  hold(std::move(bulletin));
}

void BulletinBoard::on_established(Link& link) {
  for (const auto& [author, bulletin] : held_) link.send(bulletin_offer(bulletin));
}

void BulletinBoard::on_message(Link& link, const BulletinStep& step) {
  const MemberId author = step.bulletin.author;
  switch (step.kind) {
    case BulletinStep::Kind::kOffer:
      if (auto& open = offers_[link.id]; open.size() < kOffersMax)
        open[author] = step.bulletin.version;
      return;
    case BulletinStep::Kind::kRequest: {
      const Bulletin* held = find(author);  // An empty delivery lets the peer ask another.
      link.send(BulletinStep{BulletinStep::Kind::kDelivery, held ? *held : Bulletin{author}});
      return;
    }
    case BulletinStep::Kind::kDelivery:
      requests_.erase(author);
      return accept(step.bulletin);
  }
}

bool BulletinBoard::settle_offer(Link& link, MemberId author, std::uint64_t version) {
  if (version <= version_of(author)) return true;
  if (author == self_) {  // An earlier process has used a higher version.
    const Bulletin* own = find(self_);
    if (own != nullptr) publish(version + 1, own->body);
    return own != nullptr;
  }
  if (peers_.find(author) == nullptr || !requests_.emplace(author, link.id).second) return false;
  link.send(BulletinStep{BulletinStep::Kind::kRequest, {author}});
  return true;
}

void BulletinBoard::end_batch() {
  if (std::exchange(peers_revision_, peers_.revision()) != peers_.revision()) {
    std::erase_if(held_, [&](const auto& entry) {
      const bool is_removed = entry.first != self_ && peers_.find(entry.first) == nullptr;
      if (is_removed) changed_.insert(entry.first);
      return is_removed;
    });
  }
  std::erase_if(requests_, [&](const auto& entry) { return !links_.contains(entry.second); });
  std::erase_if(offers_, [&](const auto& entry) {
    return entry.second.empty() || !links_.contains(entry.first);
  });
  for (auto& [id, open] : offers_) {
    Link& link = links_.at(id);
    std::erase_if(open,
                  [&](const auto& offer) { return settle_offer(link, offer.first, offer.second); });
  }
}

}  // namespace gossip
