const plots = document.getElementById('plots');
const cursor = document.getElementById('cursor');
const zoom = document.getElementById('zoom');
const seconds = JSON.parse(plots.dataset.seconds);
const MIN_PIXELS_PER_SECOND = 1.5;
const MIN_NAME_PIXELS = 28;

function shareAt(pointer) {
  return (pointer.clientX - plots.getBoundingClientRect().left) / plots.clientWidth;
}

function describe(atMs) {
  const clock = new Date(Math.max(0, atMs)).toISOString().slice(11, 19).replace(/^(00:)?0?/, '');
  const [, acknowledged = 0, read = 0, errors = 0, median, p99, max] =
    seconds.find(([beginMs]) => beginMs <= atMs && atMs < beginMs + 1000) ?? [];
  const latency = acknowledged ? ` · median ${median} ms · p99 ${p99} ms · slowest ${max} ms` : '';
  return `${clock} · ${acknowledged} acknowledged · ${read} read · ${errors} errors${latency}`;
}

// Gives the name of each bar the room up to the next one.
function nameBars() {
  const width = plots.clientWidth;
  const isDense = plots.classList.toggle('dense', width < MIN_PIXELS_PER_SECOND * plots.dataset.ms / 1000);
  const left = bar => bar ? parseFloat(bar.style.left) * width / 100 : width;
  for (const lane of plots.querySelectorAll('.lane')) {
    for (const kind of [lane === plots.querySelector('.lane') ? '.fault, .note' : '.fault', '.change']) {
      lane.querySelectorAll(kind).forEach((bar, index, bars) => {
        const room = left(bars[index + 1]) - left(bar) - 3;
        bar.firstChild.style.maxWidth = isDense || room < MIN_NAME_PIXELS ? '0' : `${room}px`;
      });
    }
  }
}

new ResizeObserver(nameBars).observe(plots);
plots.onpointerleave = () => cursor.hidden = true;
plots.onpointermove = pointer => {
  cursor.hidden = false;
  cursor.style.left = `${100 * shareAt(pointer)}%`;
  document.getElementById('readout').textContent =
    pointer.target.closest('a')?.title ?? describe(shareAt(pointer) * plots.dataset.ms);
};
plots.onclick = pointer => {
  if (zoom && !pointer.target.closest('a')) {
    const share = shareAt(pointer);
    zoom.checked = !zoom.checked;
    plots.parentNode.scrollLeft += (share - shareAt(pointer)) * plots.clientWidth;
  }
};
