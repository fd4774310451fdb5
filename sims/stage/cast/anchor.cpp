#include "stage/cast/anchor.hpp"

namespace microsims::cast {

Box Anchor::box_for(Point size, float em) const {
  return Box::around(at_ + way_.scaled(size) * 0.5f + gap_ * em, size.x, size.y);
}

Anchor Anchor::operator+(Point offset) const {
  Anchor shifted = *this;
  shifted.at_ = at_ + offset;
  return shifted;
}

Point outward(Side side) {
  constexpr Point ways[] = {{0, 1}, {0, -1}, {-1, 0}, {1, 0}};
  return ways[static_cast<std::size_t>(side)];
}

Anchor beside(const Box& box, Side side, float gap, Flush flush) {
  const Point out = outward(side);
  const Point along = Point{out.y * out.y, out.x * out.x} * static_cast<float>(flush);
  Anchor anchor{Point{box.center()} + (out + along).scaled({box.width, box.height}) * 0.5f};
  anchor.way_ = out - along;
  anchor.gap_ = out * gap;
  return anchor;
}

Anchor inside(const Box& box, Side side, float gap, Flush flush) {
  Anchor anchor = beside(box, side, -gap, flush);
  anchor.way_ = anchor.way_ - outward(side) * 2;
  return anchor;
}

Anchor Placement::operator()(const Box& box) const {
  return is_inside ? inside(box, side, gap, flush) : beside(box, side, gap, flush);
}

Box Mirror::operator()(const Box& box) const {
  return Box::around((*this)(Point{box.center()}), box.width, box.height);
}

Side Mirror::operator()(Side side) const {
  if (!is_flipped_ || outward(side).x == 0) return side;
  return side == Side::left ? Side::right : Side::left;
}

Flush Mirror::operator()(Flush flush) const {
  return is_flipped_ ? static_cast<Flush>(-static_cast<int>(flush)) : flush;
}

Placement Mirror::operator()(Placement placement) const {
  placement.side = (*this)(placement.side);
  // On the left or right, `flush` lines up tops or bottoms, which a mirror leaves alone.
  if (outward(placement.side).x == 0) placement.flush = (*this)(placement.flush);
  return placement;
}

}  // namespace microsims::cast
